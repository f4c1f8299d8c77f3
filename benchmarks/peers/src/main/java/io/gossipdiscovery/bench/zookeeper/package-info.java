/** A ZooKeeper server for the comparison. */
@NullMarked
package io.gossipdiscovery.bench.zookeeper;

import org.jspecify.annotations.NullMarked;
