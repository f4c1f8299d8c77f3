/** The requests of read-only clients, and the typed answers for them and for the page. */
@NullMarked
package io.gossipdiscovery.internal.report.answers;

import org.jspecify.annotations.NullMarked;
