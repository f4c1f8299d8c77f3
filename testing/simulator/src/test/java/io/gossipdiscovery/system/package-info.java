/**
 * Runs the whole system in virtual time: the protocol, the catalog, the caller and the links, all
 * as the production classes. Only the network, the programs that answer calls and the agents that
 * register them are models. Start reading at {@link io.gossipdiscovery.system.SystemRun}, which
 * checks where calls go, or at {@link io.gossipdiscovery.system.IncidentRun}, which checks what
 * people are told.
 */
package io.gossipdiscovery.system;
