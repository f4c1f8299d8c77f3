/** Diagnostic history of the cluster and its members. The protocol does not read it. */
@NullMarked
package io.gossipdiscovery.internal.report.history;

import org.jspecify.annotations.NullMarked;
