/** Probes members and decides who is suspect or dead. */
@NullMarked
package io.gossipdiscovery.internal.swim.failuredetector;

import org.jspecify.annotations.NullMarked;
