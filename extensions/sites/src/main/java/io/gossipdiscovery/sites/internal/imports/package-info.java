/** Polls other sites, validates their instances, and announces them to the local cluster. */
@NullMarked
package io.gossipdiscovery.sites.internal.imports;

import org.jspecify.annotations.NullMarked;
