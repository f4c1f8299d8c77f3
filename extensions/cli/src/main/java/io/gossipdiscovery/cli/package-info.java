/** The command line. Reads a cluster without joining it. */
@NullMarked
package io.gossipdiscovery.cli;

import org.jspecify.annotations.NullMarked;
