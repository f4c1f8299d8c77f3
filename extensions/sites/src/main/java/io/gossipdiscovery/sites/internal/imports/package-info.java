/** Polls other sites, validates their instances, and registers them with the local cluster. */
@NullMarked
package io.gossipdiscovery.sites.internal.imports;

import org.jspecify.annotations.NullMarked;
