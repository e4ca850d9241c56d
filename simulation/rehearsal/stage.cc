#include "simulation/rehearsal/stage.h"

#include <algorithm>
#include <functional>

#include "node/demo/language/scenario.h"
#include "slack/base/json/json_reader.h"
#include "slack/workspace/direct_pages/provider.h"

namespace simulation::rehearsal {

crdt::Result<void> Stage::set_up() {
  const std::string lines = setup_lines(installation_, night_);
  const auto scenario = node::cli::parse_scenario(lines, {});
  if (!scenario) return scenario.error();
  VirtualBackend& backend =
      backend_.emplace(VirtualBackend::Settings{.start = scenario->start,
                                                .machines = scenario->machines,
                                                .begins = night_.begins(),
                                                .checks_storage = false});
  backend.cluster().api().observe(std::bind_front(&Stage::note_direct_message, this));
  session_.emplace(backend, scenario->start.peers, node::cli::SettingsReader(),
                   node::cli::OutputOptions{.out = transcript_, .is_script = true});
  backend.finish_warm_up();
  if (const auto done = perform(lines); !done) return done;
  return session_->controls().settle();
}

crdt::Result<void> Stage::perform(const std::string& lines) {
  std::istringstream in(lines);
  for (std::string line; std::getline(in, line);) {
    if (const auto done = session_.value().perform(line); !done) return done;
  }
  return {};
}

// Everyone in Slack gets one. It counts only for someone who has chosen no other contact.
void Stage::note_direct_message(const ExecutedCall& sent) {
  const std::string& body = sent.call.body;
  if (sent.call.method != "chat.postMessage" ||
      !body.contains(slack::direct_pages::kAcknowledgeAction))
    return;
  const std::string channel = slack::string_at(slack::parse_json(body).value(), "channel");
  for (const auto& [handle, id] : session_.value().controls().cast()) {
    if (id == channel && night_.chain->names.contains(handle) &&
        has_only_slack(*night_.chain, handle))
      direct_messages_.push_back(
          {backend_.value().now().wall, handle, node::cli::kSlackProvider, body, true, "/"});
  }
}

Rings Stage::rings_since(crdt::WallTime fired) {
  std::vector<node::cli::PhoneMessage> all = session_.value().phones().messages();
  all.append_range(direct_messages_);
  std::ranges::stable_sort(all, {}, &node::cli::PhoneMessage::at);
  Rings rings;
  for (const node::cli::PhoneMessage& one : all) {
    if (!one.rings || one.link.empty() || !one.title.contains(kRehearsedAlert)) continue;
    const auto after = std::chrono::round<std::chrono::seconds>(one.at - fired);
    rings.push_back({one.person, one.contact, std::max<std::chrono::seconds>(after, 0s)});
  }
  return rings;
}

crdt::Result<Rings> Stage::play(const Outage& failure) {
  if (const auto done = perform(failure_lines(installation_, night_, failure)); !done)
    return done.error();
  VirtualBackend& backend = backend_.value();
  const crdt::WallTime fired = backend.now().wall;
  for (std::chrono::milliseconds step = 50ms;;
       step = std::min<std::chrono::milliseconds>(2 * step, 10s)) {
    backend.pause(step);
    const auto elapsed = std::chrono::floor<std::chrono::seconds>(backend.now().wall - fired);
    Rings rings = rings_since(fired);
    if (elapsed >= night_.length() || is_decided(night_, failure, rings, elapsed)) return rings;
  }
}

}  // namespace simulation::rehearsal
