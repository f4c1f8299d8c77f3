package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Some modules are compiled with Spring Boot 4 and also run on Spring Boot 3. This finds a missing
 * class or member even in code that no other test runs.
 */
class SameClassesTest {

    @ParameterizedTest
    @ValueSource(strings = {"calls", "spring.calls", "spring.migration", "spring.admin"})
    void springBoot3HasEverythingThatTheModuleUses(String module) {
        JavaClasses classes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("io.gossipdiscovery." + module);
        assertThat(classes).isNotEmpty();

        for (JavaClass type : classes) {
            assertThat(type.getDirectDependenciesFromSelf())
                    .filteredOn(it -> !ClassUtils.isPresent(it.getTargetClass().getName(), null))
                    .isEmpty();
            assertThat(type.getAccessesFromSelf()).filteredOn(it -> !exists(it)).isEmpty();
        }
    }

    /** The JVM also compares the return type of a method. */
    private static boolean exists(JavaAccess<?> access) {
        if (access.getTargetOwner().isArray()
                || access.getTargetOwner().getName().startsWith("java.")) {
            return true;
        }
        Class<?> owner = access.getTargetOwner().reflect();
        if (!(access.getTarget() instanceof CodeUnitAccessTarget target)) {
            return ReflectionUtils.findField(owner, access.getName()) != null;
        }
        Object[] parameters =
                target.getRawParameterTypes().stream().map(JavaClass::reflect).toArray();
        if (access.getName().equals("<init>")) {
            return Stream.of(owner.getDeclaredConstructors())
                    .anyMatch(it -> Arrays.equals(it.getParameterTypes(), parameters));
        }
        return Stream.of(owner.getMethods(), ReflectionUtils.getAllDeclaredMethods(owner), Object.class.getMethods())
                .<Method>flatMap(Stream::of)
                .filter(it -> it.getDeclaringClass() == owner || !Modifier.isPrivate(it.getModifiers()))
                .anyMatch(it -> it.getName().equals(access.getName())
                        && Arrays.equals(it.getParameterTypes(), parameters)
                        && it.getReturnType() == target.getRawReturnType().reflect());
    }
}
