/** The rules that turn metrics, the catalog and the history into a list of problems. */
@NullMarked
package io.gossipdiscovery.internal.calls.diagnosis;

import org.jspecify.annotations.NullMarked;
