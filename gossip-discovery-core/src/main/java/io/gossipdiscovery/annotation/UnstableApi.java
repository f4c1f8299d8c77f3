package io.gossipdiscovery.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type or a member that may change or be removed in any release. It is tested like the rest
 * of the API, but it is not covered by the promise of compatibility. Applications may use it if
 * they are prepared to adapt their code at an upgrade. Libraries should avoid it, because they do
 * not choose the version that they run with.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.CONSTRUCTOR, ElementType.METHOD, ElementType.FIELD})
public @interface UnstableApi {}
