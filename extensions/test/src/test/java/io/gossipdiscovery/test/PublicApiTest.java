package io.gossipdiscovery.test;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.properties.CanBeAnnotated;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.internal.node.Node;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The API is what lies outside the packages named {@code internal}. This module sees that of the
 * core, of the starter and its own.
 */
class PublicApiTest {
    private static final String INTERNAL = ".*io\\.gossipdiscovery\\.(\\w+\\.)*internal\\..*";

    private static final Predicate<CanBeAnnotated> STABLE = it -> !it.isAnnotatedWith(UnstableApi.class);
    private static final List<JavaClass> API = new ClassFileImporter()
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

    /** Otherwise, a change of the unstable type would break the stable signature. */
    @Test
    void noStableSignatureNamesAnUnstableType() {
        assertThat(API)
                .filteredOn(STABLE)
                .isNotEmpty()
                .flatMap(type -> signaturesWith(STABLE.negate(), type, STABLE).toList())
                .isEmpty();
    }

    @Test
    void theTypesWithinAnUnstableTypeAreMarkedToo() {
        assertThat(API)
                .filteredOn(
                        type -> type.getEnclosingClass().filter(STABLE.negate()).isPresent())
                .isNotEmpty()
                .noneMatch(STABLE);
    }

    @Test
    void anInternalTypeIsFoundAlsoAsATypeArgument() {
        assertThat(internalSignatures(new ClassFileImporter().importClass(Leaking.class)))
                .hasSize(1);
    }

    interface Leaking {
        List<Node> nodes();
    }

    private static Stream<String> internalSignatures(JavaClass type) {
        return signaturesWith(it -> it.getName().matches(INTERNAL), type, member -> true);
    }

    /** Returns the supertypes and the checked members of a type that name a forbidden type. */
    private static Stream<String> signaturesWith(
            Predicate<? super JavaClass> forbidden, JavaClass type, Predicate<? super JavaMember> checked) {
        Stream<JavaType> declared = Stream.of(
                        type.getSuperclass().stream(), type.getInterfaces().stream(), type.getTypeParameters().stream())
                .flatMap(it -> it);
        Stream<String> ofType = declared.filter(
                        it -> it.getAllInvolvedRawTypes().stream().anyMatch(forbidden))
                .map(it -> type.getName() + ": " + it.getName());
        Stream<String> ofMembers = type.getMembers().stream()
                .filter(member -> isVisible(member.getModifiers()))
                .filter(checked)
                .filter(member -> member.getAllInvolvedRawTypes().stream().anyMatch(forbidden)
                        || member instanceof JavaCodeUnit code
                                && code.getExceptionTypes().stream().anyMatch(forbidden))
                .map(JavaMember::getFullName);
        return Stream.concat(ofType, ofMembers);
    }

    private static boolean isVisible(JavaClass type) {
        return isVisible(type.getModifiers())
                && type.getEnclosingClass().map(PublicApiTest::isVisible).orElse(true);
    }

    private static boolean isVisible(Set<JavaModifier> modifiers) {
        return modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED);
    }
}
