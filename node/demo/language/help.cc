#include "node/demo/language/line.h"

namespace node::cli {

std::string_view demo_help() {
  return R"(  peers 5                as the first line: start up to 26 peers instead of three
  1> /ir add disk full   send a slash command to peer 1, as Slack would
  @bob 2> /ir take 1     the same, typed by bob (there are ann, bob, dana and lee)
  /ir list               without N>, a load balancer chooses the peer
  again 3                retry the last request on peer 3
  as bob                 bob types from now on
  2> press Undo          press a button by its label or value: in the last reply, or else in the
                         newest message that has it, in the channel or in your direct messages
  2> say disk is full    post a message; peer 2 gets the event. Write @muster to mention the app
  2> pin [TEXT]          pin the newest message from a person, or the newest that contains TEXT
  channel                show the channel: its board and all other messages
  channel #db-outage     switch to this channel; #announcements can be named in commands
  channel #inc-*         switch to the newest channel whose name starts so
  channels               list the channels with messages, including those that Muster created
  dm [bob]               show direct messages from Muster, with the text of shared files

  1> status :palm_tree:  set your status emoji; peer 1 gets the event and your persona changes
  1> status clear        clear it; your own name and photo return
  profile [bob]          the name, photo and status that Slack shows
  2> /persona            list your pairs; /persona add opens a modal
  2> submit FIELD=VALUE  fill in the open modal, as in 2> submit emoji=:pizza: name=ann at lunch
  @bob 3> connect        bob allows Muster to change his profile; ann already has

  partition 1 2 | 3      split the peers into sides, in place of any earlier cuts
  partition 3 unnoticed  the same, but the peers need a few seconds to find out
  cut 1 2                block all traffic between peers 1 and 2; cut 1 -> 2 blocks one direction
  heal [1 2]             end all cuts, or that one
  latency 1 2 140ms      delay each direction of a link; 0 ends that
  kill 2, stop 2         kill peer 2 (kill -9), or stop it cleanly
  start 2                restart peer 2 with its stored data
  freeze 2, thaw 2       suspend its process, and let it continue
  disk 2 full|free       fill its disk, or make room
  add peer 4             invite and start the next peer
  remove peer 2 [force]  remove a peer; with force, even if it cannot hand over its data
  status                 show each peer's links, and whether all have converged
  slack down | slack up  Slack refuses connections, sends no events and takes no input; it recovers
  provider twilio down   a provider refuses every message, until provider twilio up
  site oslo 1 2          peers 1 and 2 are at one site
  site oslo down|up      its machines lose power, or start again

  apply FILE             apply your own file for muster apply; its messages go to fake phones
  1> alert [firing|warning|resolved] [NAME] [LABEL=VALUE ...]
                         Alertmanager notifies peer 1; by default, HighErrorRate is firing.
                         That opens an incident. A warning only notifies whoever is on call
  heartbeat NAME stops|fails|beats
                         a declared heartbeat beats by itself until it stops, or reports failures
  phone [bob], phones    show what has reached one phone, or all of them
  @bob 2> ack            answer the newest page on bob's phone; also snooze and escalate
  grant bob [ROLE]       grant an admin token; revoke bob revokes it, and access bob tries it
  2> api GET /status     call the admin API as the operator; a body in braces can follow the path

  wait                   wait up to 30 s for the connected peers to converge
  sleep 2s               let time pass, up to 10m
  try LINE               go on if the line fails; expect then checks the error
  finally                end every fault; the lines after it check the result
  expect TEXT            fail unless the last output contains TEXT; expect-not does the reverse.
                         It waits up to a minute for a channel, DM, phone, profile or modal
  # anything             a comment; after a command, put two spaces before the #
  help, quit             Ctrl-C also quits and stops all peers

If standard input is not a terminal, it is a script. Each line is preceded by a wait, and the first
failure ends the demo with exit code 1. muster-sim --scenario FILE runs a script in virtual time,
where begin 03:00, clock 2 +10m and sleep 2h work too.)";
}

}  // namespace node::cli
