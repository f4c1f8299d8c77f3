/** The command line. Reads a cluster without joining it. */
@NullMarked
package io.gossipdiscovery.cli.internal.command;

import org.jspecify.annotations.NullMarked;
