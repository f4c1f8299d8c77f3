/** Annotations that give a {@code @SpringBootTest} a cluster in memory. */
@NullMarked
package io.gossipdiscovery.spring.test;

import org.jspecify.annotations.NullMarked;
