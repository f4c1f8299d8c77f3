/**
 * Runs the whole system in virtual time: the protocol, the catalog and the caller, all
 * as the production classes. Only the network, the programs that answer calls and the agent that
 * registers some of them are models. Start reading at {@link io.gossipdiscovery.system.SystemRun}, which
 * checks where calls go, or at {@link io.gossipdiscovery.system.IncidentRun}, which checks what
 * people are told.
 */
package io.gossipdiscovery.system;
