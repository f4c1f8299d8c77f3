package io.gossipdiscovery.spring.internal.actuator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JavaScriptBundlerTest {
    @Test
    void eachModuleRunsOnceInItsOwnScopeAfterItsImports() {
        Map<String, String> files = Map.of(
                "main.js", "import { a } from './x/a.js';\nimport { B, c } from './b.js';",
                "x/a.js", "import { B } from '../b.js';\nexport async function a() {}",
                "b.js", "export const B = '$1';\nexport function c() {}\nconst d = 1;");

        assertThat(JavaScriptBundler.link("main.js", files::get)).isEqualTo("""
                        const modules = {};
                        modules['b.js'] = (() => {
                        const B = '$1';
                        function c() {}
                        const d = 1;
                        return { B, c };
                        })();
                        modules['x/a.js'] = (() => {
                        const { B } = modules['b.js'];
                        async function a() {}
                        return { a };
                        })();
                        modules['main.js'] = (() => {
                        const { a } = modules['x/a.js'];
                        const { B, c } = modules['b.js'];
                        return {  };
                        })();
                        """);
    }

    @Test
    void dropsCommentsAndIndentationButNoCodeBesideThem() {
        String module = "/**\n * *A*\n */\n/** @type {B} */ (b).c();\n    /** D */\n/* E */\n  // F\n  d();";

        assertThat(JavaScriptBundler.link("a.js", file -> module)).contains("=> {\n/** @type {B} */ (b).c();\nd();\n");
    }

    @Test
    void refusesACycle() {
        Map<String, String> files = Map.of(
                "a.js", "import { b } from './b.js';",
                "b.js", "import { a } from './a.js';");

        assertThatIllegalStateException()
                .isThrownBy(() -> JavaScriptBundler.link("a.js", files::get))
                .withMessage("a.js is part of a cycle of imports");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "import { a as b } from './b.js';",
                "import * as b from './b.js';",
                "import { a } from 'package';",
                "export let a = 1;",
                "export const { a } = b;",
                "export default 1;"
            })
    void refusesOtherForms(String line) {
        assertThatIllegalStateException()
                .isThrownBy(() -> JavaScriptBundler.link("a.js", file -> line))
                .withMessageContainingAll("a.js", line);
    }
}
