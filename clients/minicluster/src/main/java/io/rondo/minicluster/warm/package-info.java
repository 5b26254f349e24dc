/**
 * Keeps {@code bin/fs}, {@code bin/jobs} and {@code bin/submit} warm while a minicluster runs.
 *
 * <p>The script of a command does all that it always does, up to the command line of its JVM. Then {@code
 * bin/lib/hand-over.sh} asks the minicluster's {@link io.rondo.minicluster.warm.WarmClients} for a JVM that has the same command line
 * and variables, and waits. A {@link io.rondo.minicluster.warm.WarmClient} runs one command at a time, with the script's
 * descriptors and directory. They talk in lines, through pipes of the script:
 *
 * <pre>
 * script      to the queue   PID ANSWERS ORDERS STDIN STDOUT STDERR [RESULTS], as numbers of its descriptors
 * minicluster answers        wait
 * client      answers        ready PID         after any other answer, or none, the script becomes a JVM itself
 * script      orders         an empty line     only now does the command begin, so it never runs twice
 * script      orders         another           for a signal, upon which the client sends itself SIGTERM
 * client      answers        exit CODE READ    with the bytes that it has taken of a file on standard input
 * client      answers        ending CODE READ  instead, if the command has left a trace, so that the JVM must exit
 * minicluster answers        exit CODE         whenever the JVM exits during a command
 * </pre>
 *
 * <p>So whatever is unusual ends the JVM, as it would end the command's own: a signal, {@code System.exit}, a shutdown hook, a
 * thread that runs on. If the script is killed, the client finds the end of its orders, and halts.
 */
package io.rondo.minicluster.warm;
