/** Builds the instances that this application registers, from its properties and its servers. */
@NullMarked
package io.gossipdiscovery.spring.internal.serviceregistry;

import org.jspecify.annotations.NullMarked;
