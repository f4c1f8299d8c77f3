/** Runs the child processes of tests, demonstrations and benchmarks. It is not published. */
@NullMarked
package io.gossipdiscovery.processes;

import org.jspecify.annotations.NullMarked;
