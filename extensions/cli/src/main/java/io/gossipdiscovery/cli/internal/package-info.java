/** What the commands share: asking the nodes, and tables. */
@NullMarked
package io.gossipdiscovery.cli.internal;

import org.jspecify.annotations.NullMarked;
