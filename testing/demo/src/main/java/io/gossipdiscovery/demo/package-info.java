/** Runs real processes of the sample, for the demonstrations and for tests. */
@NullMarked
package io.gossipdiscovery.demo;

import org.jspecify.annotations.NullMarked;
