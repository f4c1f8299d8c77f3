/** The rules that turn metrics, the catalog and the history into a list of problems. */
@NullMarked
package io.gossipdiscovery.calls.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
