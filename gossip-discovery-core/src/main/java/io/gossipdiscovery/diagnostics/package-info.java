/** What a node can tell about itself and the members, for people who look for a problem. */
@NullMarked
package io.gossipdiscovery.diagnostics;

import org.jspecify.annotations.NullMarked;
