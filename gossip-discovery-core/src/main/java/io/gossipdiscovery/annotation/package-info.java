/**
 * Marks the parts of the API that may still change. To find out whether your code depends on one,
 * look for this annotation in the Javadoc:
 *
 * <pre>
 * &#64;UnstableApi
 * Diagnostics diagnostics();
 * </pre>
 */
@NullMarked
package io.gossipdiscovery.annotation;

import org.jspecify.annotations.NullMarked;
