package io.gossipdiscovery.test;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

import io.gossipdiscovery.internal.node.RunningNode;

import org.junit.jupiter.api.Test;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The API is what lies outside the packages named {@code internal}. This module sees that of the
 * core, of the starter and its own.
 */
class PublicApiTest {
    private static final String INTERNAL = ".*io\\.gossipdiscovery\\.(\\w+\\.)*internal\\..*";

    private static final List<JavaClass> API =
            new ClassFileImporter()
                            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                            .importPackages("io.gossipdiscovery")
                            .stream()
                            .filter(type -> !type.getName().matches(INTERNAL))
                            .filter(PublicApiTest::isVisible)
                            .toList();

    @Test
    void noPublicSignatureNamesAnInternalType() {
        assertThat(API)
                .extracting(JavaClass::getSimpleName)
                .contains("GossipDiscovery", "GossipNode", "GossipTestCluster");
        assertThat(API.stream().flatMap(PublicApiTest::internalSignatures)).isEmpty();
    }

    @Test
    void anInternalTypeIsFoundAlsoAsATypeArgument() {
        assertThat(internalSignatures(new ClassFileImporter().importClass(Leaking.class)))
                .hasSize(1);
    }

    interface Leaking {
        List<RunningNode> nodes();
    }

    private static Stream<String> internalSignatures(JavaClass type) {
        Stream<JavaType> declared =
                Stream.of(
                                type.getSuperclass().stream(),
                                type.getInterfaces().stream(),
                                type.getTypeParameters().stream())
                        .flatMap(it -> it);
        Stream<String> ofType =
                declared.filter(it -> hasInternal(it.getAllInvolvedRawTypes()))
                        .map(it -> type.getName() + ": " + it.getName());
        Stream<String> ofMembers =
                type.getMembers().stream()
                        .filter(member -> isVisible(member.getModifiers()))
                        .filter(
                                member ->
                                        hasInternal(member.getAllInvolvedRawTypes())
                                                || member instanceof JavaCodeUnit code
                                                        && hasInternal(code.getExceptionTypes()))
                        .map(JavaMember::getFullName);
        return Stream.concat(ofType, ofMembers);
    }

    private static boolean hasInternal(Collection<JavaClass> types) {
        return types.stream().anyMatch(type -> type.getName().matches(INTERNAL));
    }

    private static boolean isVisible(JavaClass type) {
        return isVisible(type.getModifiers())
                && type.getEnclosingClass().map(PublicApiTest::isVisible).orElse(true);
    }

    private static boolean isVisible(Set<JavaModifier> modifiers) {
        return modifiers.contains(JavaModifier.PUBLIC)
                || modifiers.contains(JavaModifier.PROTECTED);
    }
}
