package io.gossipdiscovery.spring.internal.actuator;

import java.net.URI;
import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Joins ES modules into one script, in which each module keeps its own scope.
 *
 * <p>Without bundling, the browser would have to load each module from its own URL. The actuator's
 * cluster page cannot build such URLs, because a gateway may serve the page under an unknown path.
 *
 * <p>The supported syntax is {@code import { a, b } from './file.js';}, {@code export function} and
 * {@code export const}. Imports must not form a cycle. Within these limits, the script behaves like
 * the original modules.
 */
final class JavaScriptBundler {
    private static final Pattern IMPORT =
            Pattern.compile("(?m)^import (\\{(?:\\s*\\w+,)*\\s*\\w*\\s*}) from '(\\.[^']+)';");
    private static final Pattern EXPORT = Pattern.compile("(?m)^export ((?:const|function|async function) (\\w+))");
    private static final Pattern ANY_IMPORT_OR_EXPORT = Pattern.compile("(?m)^(im|ex)port\\b.*");

    /** Matches a comment on lines of its own, which is stripped from the bundle. */
    private static final Pattern COMMENT = Pattern.compile("(?m)^ *(?:/\\*[^*]*+(?:\\*(?!/)[^*]*+)*+\\*/|//.*)\\R");

    /** Indentation is stripped too, so no template literal may depend on it. */
    private static final Pattern INDENTATION = Pattern.compile("(?m)^ +");

    private final UnaryOperator<String> files;
    private final Set<String> started = new HashSet<>();
    private final Set<String> finished = new HashSet<>();
    private final StringBuilder script = new StringBuilder("const modules = {};\n");

    private JavaScriptBundler(UnaryOperator<String> files) {
        this.files = files;
    }

    /**
     * Bundles the module {@code main} and its imports into one script. Each module runs after the
     * modules that it imports.
     *
     * @param files returns the content of the file at a path
     * @throws IllegalStateException if a module uses an unsupported form of import or export, or if
     *     the imports form a cycle
     */
    static String link(String main, UnaryOperator<String> files) {
        JavaScriptBundler bundler = new JavaScriptBundler(files);
        bundler.add(main);
        return bundler.script.toString();
    }

    private void add(String module) {
        if (finished.contains(module)) {
            return;
        }
        if (!started.add(module)) {
            throw new IllegalStateException(module + " is part of a cycle of imports");
        }
        String source = COMMENT.matcher(files.apply(module)).replaceAll("");
        String code = IMPORT.matcher(source).replaceAll(it -> addImport(module, it));
        String exports =
                EXPORT.matcher(code).results().map(export -> export.group(2)).collect(Collectors.joining(", "));
        code = EXPORT.matcher(code).replaceAll("$1");
        Matcher other = ANY_IMPORT_OR_EXPORT.matcher(code);
        if (other.find()) {
            throw new IllegalStateException(
                    module + " has a form that JavaScriptBundler does not support: " + other.group());
        }
        script.append("modules['%s'] = (() => {\n%s\nreturn { %s };\n})();\n"
                .formatted(module, INDENTATION.matcher(code).replaceAll(""), exports));
        finished.add(module);
    }

    /** Adds the imported module, and returns what replaces the import declaration. */
    private String addImport(String importer, MatchResult declaration) {
        String module = URI.create(importer).resolve(declaration.group(2)).toString();
        add(module);
        return "const " + declaration.group(1) + " = modules['" + module + "'];";
    }
}
