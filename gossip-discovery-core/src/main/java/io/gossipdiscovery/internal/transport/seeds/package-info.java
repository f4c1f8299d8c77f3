/** Finds the addresses where a node looks for others: hosts, DNS records, files. */
@NullMarked
package io.gossipdiscovery.internal.transport.seeds;

import org.jspecify.annotations.NullMarked;
