package io.gossipdiscovery.platform;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The storefront of the {@link Shop} runs {@link Image#WITH_CALLS} for these tests, instead of the starter alone. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@interface StorefrontWithCalls {}
