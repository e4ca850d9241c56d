#include "node/demo/interpreter/session.h"

#include <utility>
#include <variant>

#include "node/demo/interpreter/samples.h"

namespace node::cli {

DemoSession::DemoSession(ClusterBackend& backend, int peers, SettingsReader read_settings,
                         const OutputOptions& output)
    : backend_(backend),
      is_script_(output.is_script),
      controls_(backend, peers),
      operator_(backend, controls_.situation(), controls_.cast(), std::move(read_settings)),
      chat_(backend, personas_, output) {
  backend.set_routine([this] { return heartbeats_.send_due(); });
}

DemoSession::Done DemoSession::set_up(crdt::WallTime today, const Situation& start) {
  if (!start.has_samples) return {};
  const Done applied = set_up_samples({backend_, 1}, backend_.status_page_url(), today);
  const Done connected = start.has_provider(1, kSlackProvider) ? personas_.set_up() : Done();
  return applied ? connected : applied;
}

DemoSession::Done DemoSession::perform(std::string_view text) {
  const bool may_fail = take_try(text);
  auto line = parse_demo_line(text, controls_.situation());
  last_address_ = {};
  if (!line && !may_fail) return line.error();
  if (!line) {  // It may name a peer that an earlier line has failed to add.
    chat_.answers().stop_watching();
    return answer_with("failed: " + line.error().message);
  }
  if (Done ready = prepare_for(*line); !ready) return ready;
  chat_.begin_line(*line);
  Done done = perform_parsed(*line);
  if (address_in(*line) != nullptr) last_request_ = backend_.now().wall;
  if (done || !may_fail) return done;
  if (!is_line<ExpectLine>(*line)) return answer_with("failed: " + done.error().message);
  chat_.answers().print_remark("this does not hold");
  return {};
}

DemoSession::Done DemoSession::prepare_for(DemoLine& line) {
  if (!is_script_ || is_head_line(line) || is_line<BlankLine, ExpectLine, SiteLine>(line))
    return {};
  // A fault does not wait, so that it can interrupt a page.
  const bool reacts = address_in(line) != nullptr || is_line<ChannelLine>(line);
  const bool seeks_channel = is_line<ChannelLine>(line) && std::get<ChannelLine>(line).is_prefix;
  if (reacts && (std::exchange(has_fresh_alert_, false) || seeks_channel)) await_messages();
  if (!controls_.situation().has_unnoticed_cut()) {
    if (Done settled = controls_.settle(); !settled) return settled;
  }
  if (address_in(line) == nullptr || controls_.situation().is_connected()) return {};
  // Slack's timestamps are whole seconds. Only they order two requests on different sides.
  const auto left = std::chrono::floor<std::chrono::seconds>(last_request_) +
                    std::chrono::seconds(1) - backend_.now().wall;
  if (left.count() <= 0 || backend_.pause(std::chrono::ceil<std::chrono::milliseconds>(left)))
    return {};
  return crdt::Error("interrupted");
}

void DemoSession::await_messages() {
  backend_.await_lull([this] {
    std::size_t count = 0;
    backend_.with_phones([&](const PhoneNetwork& phones) { count = phones.messages().size(); });
    backend_.with_slack(
        [&](ChatBackend::Workspace& workspace) { count += workspace.posted().size(); });
    return std::to_string(count);
  });
}

template <class Line>
DemoSession::Done DemoSession::perform_one(const Line& line) {
  if constexpr (requires { chat_.perform(line); }) return chat_.perform(line);
  if constexpr (requires { operator_.perform(line); }) return answer_with(operator_.perform(line));
  return {};  // DemoControls has performed it.
}

DemoSession::Done DemoSession::perform_parsed(DemoLine line) {
  const AddressedLine* to = address_in(line);
  const bool is_balanced = to != nullptr && to->peer == 0 && !is_control_line(line);
  if (auto* answer = std::get_if<AnswerLine>(&line); answer != nullptr && is_balanced) {
    const auto link = phones_.await_link(answer->user.value_or(chat_.user()));
    if (!link) return link.error();
    answer->peer = controls_.peer_named_in(*link);
  }
  controls_.choose_peer(line);
  if (to != nullptr) last_address_.peer = to->peer;
  if (is_line<SlackLine, PressLine, SayLine, PinLine, SubmitLine, EmojiLine, ConnectLine,
              AnswerLine>(line))
    last_address_.user = to->user.value_or(chat_.user());
  if (is_line<ShowChannelLine>(line)) last_address_.user = chat_.user();
  if (const auto* direct = std::get_if<DirectLine>(&line))
    last_address_.user = direct->user.value_or(chat_.user());
  if (const auto* beat = std::get_if<HeartbeatLine>(&line)) {
    if (Done declared = heartbeats_.require_declared(beat->name); !declared) return declared;
  }
  if (observer_) observer_(line);
  const auto report = controls_.perform(line);
  if (!report) return report.error();
  if (!report->empty()) chat_.answers().print_remark(*report);
  if (is_balanced) chat_.answers().print_remark("the balancer chose " + name_of(to->peer));
  Done done = std::visit([this](const auto& one) { return this->perform_one(one); }, line);
  if (done && is_line<ApplyLine, ApiLine>(line)) heartbeats_.learn_from(to->peer);
  return done;
}

DemoSession::Done DemoSession::answer_with(const crdt::Result<std::string>& report) {
  if (!report) return report.error();
  chat_.answers().answer([&](const TextStyle&) { return *report; });
  return {};
}

DemoSession::Done DemoSession::perform_one(const BeginLine& line) {
  phones_.set_zone(line.zone);
  return {};
}

DemoSession::Done DemoSession::perform_one(const AlertLine& line) {
  if (line.name.contains('=')) {
    chat_.answers().print_remark(crdt::concat("all of this is the name; for labels, write ",
                                              std::to_string(line.peer), "> alert ..."));
  }
  has_fresh_alert_ = true;
  return answer_with(alerts_.perform(line, !operator_.has_own_routes()));
}

DemoSession::Done DemoSession::perform_one(const HeartbeatLine& line) {
  heartbeats_.restart(line.name);
  has_fresh_alert_ |= line.job == HeartbeatLine::Job::kFails;
  return {};
}

DemoSession::Done DemoSession::perform_one(const FinallyLine&) {
  heartbeats_.restart_all();
  return {};
}

DemoSession::Done DemoSession::perform_one(const AnswerLine& line) {
  return answer_with(phones_.answer(line, line.user.value_or(chat_.user())));
}

DemoSession::Done DemoSession::perform_one(const PhoneLine& line) {
  chat_.answers().watch_messages([this, user = line.user.value_or(chat_.user())](const TextStyle&) {
    return phones_.draw(user);
  });
  return {};
}

DemoSession::Done DemoSession::perform_one(const StatusLine&) {
  chat_.answers().watch([this](const TextStyle& style) { return controls_.draw_status(style); });
  return {};
}

DemoSession::Done DemoSession::perform_one(const HelpLine&) {
  chat_.answers().print_plain(demo_help());
  return {};
}

DemoSession::Done DemoSession::perform_one(const EmojiLine& line) {
  const std::string user = line.user.value_or(chat_.user());
  const std::string before = personas_.draw_profile(user);
  if (auto set = personas_.set_status(line.peer, user, line.emoji); !set) return set;
  chat_.answers().print("before  " + before);
  chat_.answers().watch_messages(
      [this, user](const TextStyle&) { return "after   " + personas_.draw_profile(user); });
  if (const std::string hint = personas_.hint(line.peer, user); !hint.empty())
    chat_.answers().print_remark(hint);
  return {};
}

DemoSession::Done DemoSession::perform_one(const ConnectLine& line) {
  const std::string user = line.user.value_or(chat_.user());
  if (auto connected = personas_.connect(line.peer, user); !connected) return connected;
  chat_.answers().print_remark(user + " followed the consent link and pressed Allow");
  return {};
}

}  // namespace node::cli
