#include "simulation/check/reply_recorder.h"

#include <utility>

#include "simulation/core/diagram.h"

namespace simulation {
namespace {

Diagram::CommandKey diagram_key_of(const Command& command) {
  return {command.at, command.trigger, command.user + ' ' + command.channel + ' ' + command.text};
}

}  // namespace

void record_delivery(Diagram* diagram, const Command& command, std::string typed, NodeIndex node) {
  if (diagram == nullptr) return;
  diagram->on_command(diagram_key_of(command),
                      {command.at, node, command.user, command.channel, std::move(typed)});
}

void record_reply(Diagram* diagram, const Command& command, Time now, NodeIndex node,
                  const node::HttpReply& reply) {
  if (diagram == nullptr) return;
  diagram->on_reply(diagram_key_of(command), {now, node, reply.status, reply.body});
}

}  // namespace simulation
