#include "simulation/scenario/single_peer.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "simulation/scenario/retarget.h"
#include "simulation/scenario/transcript.h"
#include "slack/domain/incident/grammar/grammar.h"
#include "slack/domain/oncall/contacts/provider.h"

namespace simulation {
namespace {

namespace cli = node::cli;

// The time for the peers' work after healing, and the further time for a message that is late.
constexpr std::chrono::seconds kAftermath{10};
constexpr std::chrono::seconds kLateMessageWithin{30};

constexpr const char* kConfirmResolution = "Resolve anyway";

// A retry or a confirmation can succeed where the request before it did not.
bool repeats_last_request(const cli::DemoLine& line) {
  const auto* press = std::get_if<cli::PressLine>(&line);
  if (press == nullptr) return cli::is_line<cli::AgainLine>(line);
  return has_phrase(press->label, "Undo it") || has_phrase(press->label, kConfirmResolution);
}

// It has every provider that some peer has.
cli::Situation as_one_peer(const cli::Situation& start) {
  cli::Situation one(1);
  one.has_samples = start.has_samples;
  one.providers[0] = slack::oncall::provider_names();
  std::erase_if(one.providers[0],
                [&](const std::string& name) { return !start.has_provider(name); });
  return one;
}

bool is_replayed_request(const cli::DemoLine& line) {
  if (const auto* call = std::get_if<cli::ApiLine>(&line))
    return call->method != "GET" && !call->target.starts_with("/peers");
  return cli::is_line<cli::SlackLine, cli::PressLine, cli::SubmitLine, cli::SayLine, cli::PinLine,
                      cli::AgainLine, cli::EmojiLine, cli::ConnectLine, cli::AnswerLine,
                      cli::AlertLine, cli::ApplyLine>(line);
}

constexpr std::string_view kMentionOfMuster = "@muster ";

// The text of an `/ir` command or of a mention, or "".
std::string ir_text_of(const cli::DemoLine& line) {
  if (const auto* typed = std::get_if<cli::SlackLine>(&line))
    return typed->command == "/persona" ? "" : typed->text;
  const auto* said = std::get_if<cli::SayLine>(&line);
  if (said == nullptr || !said->text.starts_with(kMentionOfMuster)) return "";
  return said->text.substr(kMentionOfMuster.size());
}

std::string_view ir_verb_of(const cli::DemoLine& line) {
  return slack::incident::verb_of(slack::incident::parse(ir_text_of(line)).front());
}

bool has_same_firing(const VisibleState& state, const std::string& key,
                     const VisibleFiring& firing) {
  const auto seen = state.firings.find(key);
  return seen != state.firings.end() && are_alike(seen->second.since, firing.since) &&
         seen->second.severity == firing.severity;
}

// Whether a peer has changed a fact without knowing something that outweighs any such change: that
// the alert is resolved, or that the incident which it declares has been declared.
bool is_outweighed(const std::string& key, const VisibleState& own, const VisibleState& single) {
  const auto fact = single.facts.find(key);
  if (fact == single.facts.end()) return false;
  if (single.firings.contains(key))
    return fact->second.value == "resolved" && value_of(own.facts, key) != "resolved";
  const std::string title = "the title of " + fact->second.incident;
  return single.facts.contains(title) && !own.facts.contains(title);
}

// The command that a page's button or link stands for, or "".
std::string answer_of_button(const std::string& label) {
  if (has_phrase(label, "ack") || has_phrase(label, "acknowledge")) return "ack";
  if (has_phrase(label, "snooze")) return "snooze 30m";
  if (has_phrase(label, "close")) return "resolve";
  return has_phrase(label, "escalate") ? "escalate" : "";
}

// The ids of the alerts whose answer or whose paged people have changed.
std::set<std::string> changed_alerts(const VisibleState& before, const VisibleState& after) {
  std::set<std::string> ids;
  for (const std::string& key : changed_keys(before.facts, after.facts)) {
    const auto firing =
        before.firings.find((after.facts.contains(key) ? after : before).facts.at(key).owner);
    if (firing != before.firings.end() && !firing->second.alert.empty())
      ids.insert(firing->second.alert);
  }
  return ids;
}

}  // namespace

bool is_refusing_reply(const std::string& reply) {
  const auto is_said = [&](const char* phrase) { return has_phrase(reply, phrase); };
  constexpr const char* kRefusals[] = {
      "Nothing was changed",       "There is no",        "You have no", "has no earlier", "failed:",
      "This peer could not store", "could not be stored"};
  return std::ranges::any_of(kRefusals, is_said) && !is_said("is still open");
}

SinglePeer::SinglePeer(VirtualBackend& cluster, cli::DemoSession& session,
                       const cli::Situation& start, cli::SettingsReader read_settings)
    : cluster_(cluster),
      cluster_session_(session),
      cluster_onlooker_(cluster, session.controls().cast(), requested_pages_),
      start_(as_one_peer(start)),
      backend_({cluster.cluster().options().seed, start_, 1,
                cluster.now().wall + VirtualBackend::kWarmUp}),
      session_(backend_, 1, std::move(read_settings), {.out = output_}),
      onlooker_(backend_, session_.controls().cast(), requested_pages_) {}

// --- Following the cluster ---

void SinglePeer::catch_up() {
  const auto behind =
      std::chrono::ceil<std::chrono::milliseconds>(cluster_.elapsed() - backend_.elapsed());
  if (behind.count() > 0) backend_.pause(behind);
}

void SinglePeer::collect_messages() {
  for (Telling& line : cluster_onlooker_.tellings()) {
    line.period = period_;
    if (collected_.emplace(line.message, line.text).second) messages_.push_back(std::move(line));
  }
}

std::string SinglePeer::follow_channel() {
  std::string name = cluster_session_.chat().channel();
  std::string id;
  cluster_.with_slack([&](auto& workspace) { id = cli::demo_channel_id(workspace, name); });
  std::string key = cluster_onlooker_.channel_key(id);
  backend_.with_slack([&](slack::fake::SlackWebApi& workspace) {
    if (key.empty() || workspace.directory().named(name) != nullptr) return;
    for (const auto& [other, channel] : workspace.directory().all()) {
      if (onlooker_.channel_key(other) == key) name = channel.name;
    }
  });
  std::ignore = session_.chat().perform(cli::ChannelLine{name});
  return key;
}

bool SinglePeer::perform(cli::DemoLine line) {
  if (cli::AddressedLine* to = cli::address_in(line)) to->peer = 1;
  output_.str("");
  return session_.perform_parsed(std::move(line)).has_value();
}

void SinglePeer::begin_line(const cli::DemoLine& line) {
  const cli::AddressedLine& by = cluster_session_.last_address();
  step_ = Step{line, by.peer, by.user.value_or("")};
  if (cli::is_control_line(line)) {
    collect_messages();
    ++period_;
  }
  if (period_ > 0 && is_replayed_request(line)) {
    if (by.peer == 0 || !cluster_.require_running(by.peer)) return step_.reset();
    step_->before = cluster_onlooker_.look_at(by.peer);
  }
  catch_up();
}

void SinglePeer::end_line(const std::string& reply) {
  if (!step_) return;
  Step step = *std::exchange(step_, std::nullopt);
  has_wrong_clock_ |= cli::is_line<cli::ClockLine>(step.line);
  has_top_ |= ir_verb_of(step.line) == "top";
  if (cli::is_line<cli::PressLine>(step.line) && has_phrase(reply, "no message shows the button"))
    return;
  if (auto* beat = std::get_if<cli::HeartbeatLine>(&step.line)) beat->peer = 0;
  if (cli::is_line<cli::FinallyLine>(step.line)) std::ignore = session_.end_faults();
  if (step.before) return replay(std::move(step), reply);
  if (is_replayed_request(step.line)) follow_channel();
  if (is_replayed_request(step.line) ||
      cli::is_line<cli::AsLine, cli::HeartbeatLine, cli::NoSamplesLine>(step.line))
    perform(step.line);
  std::ignore = backend_.set_slack_down(cluster_.is_slack_down());
}

// --- Replaying a request ---

void SinglePeer::replay(Step step, const std::string& reply) {
  Effect own{std::move(step.before).value(), cluster_onlooker_.look_at(step.peer)};
  const std::set<std::string> changed = changed_keys(own.before.facts, own.after.facts);
  const std::optional<cli::DemoLine> refused = std::exchange(refused_, std::nullopt);
  if (refused && repeats_last_request(step.line)) {
    step.line = *refused;
    --refusals_;
  }
  if (changed.empty() && is_refusing_reply(reply)) {
    refused_ = step.line;
    ++refusals_;
    return output_.str("");
  }
  for (const auto& [id, page] : own.after.pages) pages_[id] = page;
  peers_used_[step.user].insert(step.peer);
  Effect single{onlooker_.look_at(1)};
  const bool is_replayed = perform_on_same_targets(step, own, single);
  had_same_reply_ = is_replayed && reply.starts_with(without_frames(output_.str()));
  single.after = onlooker_.look_at(1);
  if (is_replayed && !step.user.empty()) {
    note_ended_work(step, own, single);
    answer_same_alerts(step, own, single);
  }
  std::set<std::string> touched = changed_keys(single.before.facts, single.after.facts);
  touched.insert(changed.begin(), changed.end());
  for (const std::string& key : touched) {
    // The single peer is no guide to a fact that it had wrong, unless it has now changed it.
    const bool was_expected = expected_.erase(key) > 0;
    if (changed.contains(key) && (was_expected || !is_replayed) &&
        !is_outweighed(key, own.before, single.before))
      expect(key, own.after.facts);
    if (!step.user.empty()) concerns_[key].people.insert(step.user);
    concerns_[key].period = period_;
  }
  if (!step.user.empty()) keep_other_pages_ringing(step, own, single);
}

bool SinglePeer::perform_on_same_targets(const Step& step, Effect& own, Effect& single) {
  const bool sees_all = cluster_session_.controls().situation().is_connected() &&
                        changed_keys(own.before.facts, single.before.facts).empty();
  const std::string channel = follow_channel();
  cli::DemoLine line = step.line;
  if (const auto* press = std::get_if<cli::PressLine>(&line)) {
    const bool is_in_same_reply = had_same_reply_ && has_phrase(output_.str(), "[" + press->label);
    // A button of a board or a page can stand for something else there.
    if (!sees_all && !is_in_same_reply) {
      const auto ids = changed_alerts(own.before, own.after);
      const std::string answer = answer_of_button(press->label);
      return !ids.empty() && !answer.empty() &&
             std::ranges::all_of(
                 ids, [&](const std::string& id) { return answer_alert(step, id, answer); });
    }
  } else if (const std::string text = ir_text_of(line); !text.empty()) {
    // The person's latest change can be another one there.
    if (!sees_all && ir_verb_of(line) == "undo" && peers_used_[step.user].size() > 1) return false;
    // The single peer could choose another page, or start a new one.
    if (const auto ids = changed_alerts(own.before, own.after);
        !sees_all && !ids.empty() &&
        std::holds_alternative<slack::incident::SteerPage>(slack::incident::parse(text).front())) {
      return std::ranges::all_of(
          ids, [&](const std::string& id) { return answer_alert(step, id, text); });
    }
    const auto same = retargeted(text, own.before.incidents[channel], own.after.incidents[channel],
                                 single.before.incidents[channel]);
    if (!same) return false;
    if (*same != text) line = cli::SlackLine{*cli::address_in(line), "/ir", *same};
  }
  if (!perform(std::move(line))) return false;
  return !has_phrase(output_.str(), crdt::concat("[", kConfirmResolution, "]")) ||
         perform(cli::PressLine{{step.user}, kConfirmResolution});
}

bool SinglePeer::answer_alert(const Step& step, const std::string& id, const std::string& answer) {
  const cli::AddressedLine by{step.user};
  return perform(cli::SlackLine{by, "/ir", crdt::concat("alert ", id, " ", answer)});
}

// The single peer may have chosen other pages, for example because it has paged someone else since.
void SinglePeer::answer_same_alerts(const Step& step, const Effect& own, Effect& single) {
  const auto* link = std::get_if<cli::AnswerLine>(&step.line);
  const std::string text = link != nullptr ? answer_of_button(link->verb) : ir_text_of(step.line);
  const slack::incident::Command command = slack::incident::parse(text).front();
  const auto* snooze = std::get_if<slack::incident::Snooze>(&command);
  if (snooze == nullptr && !std::holds_alternative<slack::incident::Acknowledge>(command)) return;
  const std::string answer =
      snooze == nullptr ? "ack" : to_text(slack::incident::Snooze{snooze->duration});
  for (const auto& [key, firing] : own.before.firings) {
    if (firing.alert.empty() || value_of(own.before.facts, key) != kRinging ||
        value_of(own.after.facts, key) == kRinging || value_of(single.after.facts, key) != kRinging)
      continue;
    answer_alert(step, firing.alert, answer);
    single.after = onlooker_.look_at(1);
  }
}

bool SinglePeer::knows_all_pages(const VisibleState& own, const std::string& key) const {
  return own.firings.contains(key) && std::ranges::none_of(pages_, [&](const auto& one) {
           return one.second.key == key && one.second.rings && !own.pages.contains(one.first);
         });
}

// A command passes on nothing that its own peer did not know. Nor does it silence that, or
// anything that its own peer left ringing.
void SinglePeer::keep_other_pages_ringing(const Step& step, const Effect& own,
                                          const Effect& single) {
  // A link names its page, which the person has seen even if this peer has not.
  if (cli::is_line<cli::AnswerLine>(step.line) &&
      changed_keys(own.before.facts, own.after.facts).empty())
    return;
  for (const auto& [key, fact] : single.after.facts) {
    if (fact.kind == Observable::Kind::kPaged && !single.before.facts.contains(key) &&
        single.before.firings.contains(fact.owner) &&
        !has_same_firing(own.after, fact.owner, single.before.firings.at(fact.owner)))
      expected_[key] = {.kind = fact.kind};
  }
  for (const auto& [key, firing] : single.before.firings) {
    const std::string now = value_of(single.after.facts, key);
    if (now.empty()) continue;  // A page from a person has ended with its incident.
    // A maintenance window is meant for alerts that nobody has seen yet.
    if (value_of(single.before.facts, key) != kRinging || now == kRinging || now == "maintenance")
      continue;
    const bool was_seen = firing.alert.empty() ? knows_all_pages(own.before, key)
                                               : has_same_firing(own.before, key, firing);
    if (was_seen && value_of(own.after.facts, key) != kRinging) continue;
    expected_[key] = {kRinging};  // It has no name, so no message can excuse its silence.
  }
}

// The results can be equal although the person has missed the single peer's warning.
void SinglePeer::note_ended_work(const Step& step, const Effect& own, const Effect& single) {
  std::map<std::string, std::pair<std::string, std::string>> endings;  // Subject and word, by key.
  for (const std::string& key : changed_keys(own.before.facts, own.after.facts)) {
    const Observable& fact = (own.after.facts.contains(key) ? own.after : own.before).facts.at(key);
    endings["the phase of " + fact.incident] = {fact.incident, "resolved"};
    endings["the removal of " + fact.owner] = {fact.owner, "removed"};
  }
  for (const auto& [key, ending] : endings) {
    const auto& [subject, word] = ending;
    if (value_of(single.before.facts, key) != word || value_of(own.before.facts, key) == word ||
        value_of(own.after.facts, key) == word || !has_phrase(output_.str(), word))
      continue;
    ended_work_.emplace(key,
                        Difference{crdt::concat(step.user, " worked on ", subject,
                                                ", and a single peer replies that it is ", word),
                                   single.before.facts.at(key),
                                   {{step.user}, period_}});
  }
}

void SinglePeer::expect(const std::string& key, const Observables& from) {
  expected_[key] = from.contains(key) ? from.at(key) : Observable{};
}

// --- The result ---

Comparison SinglePeer::compare_now() {
  catch_up();
  VisibleState healed =
      cluster_onlooker_.look_at(*cluster_session_.controls().situation().members().begin());
  VisibleState single = onlooker_.look_at(1);
  for (const auto& [key, fact] : expected_) {
    single.facts[key] = fact;
    // The single peer still lists a task whose removal it could not replay.
    if (fact.value != "removed") continue;
    for (VisibleState* state : {&single, &healed})
      state->facts.erase(kFirstTaskKey + fact.incident);
  }
  // A profile follows from the personas, so it can differ only if they do.
  const bool has_same_personas =
      std::ranges::none_of(changed_keys(single.facts, healed.facts),
                           [](const std::string& key) { return key.contains("the persona"); });
  for (const auto& [state, session] :
       {std::pair(&healed, &cluster_session_), std::pair(&single, &session_)}) {
    if (!state->unread.empty()) return {{{"the API does not answer " + state->unread, {}}}};
    for (const std::string_view name : cli::kDemoUsers) {
      if (!has_same_personas) break;
      state->facts[crdt::concat("the profile of ", name)] = {
          session->personas().draw_profile(std::string(name))};
    }
    std::erase_if(state->facts, [&](const auto& entry) {
      const auto firing = healed.firings.find(entry.second.owner);
      return (entry.second.kind == Observable::Kind::kPaged && firing != healed.firings.end() &&
              firing->second.is_from_merge) ||
             (!has_top_ && entry.first.starts_with(kFirstTaskKey)) ||
             (has_wrong_clock_ && entry.second.kind == Observable::Kind::kTime);
    });
  }
  Comparison result{differences_between(single.facts, healed.facts, concerns_), refusals_ > 0};
  for (const auto& [key, work] : ended_work_) {
    if (value_of(healed.facts, key) == work.fact.value) result.differences.push_back(work);
  }
  if (result.differences.empty()) return result;

  collect_messages();
  std::vector<Telling> tellings = std::move(healed.conflicts);
  tellings.insert(tellings.end(), messages_.begin(), messages_.end());
  for (Difference& difference : result.differences) {
    const auto found = std::ranges::find_if(
        tellings, [&](const Telling& one) { return tells_of(one, difference); });
    if (found != tellings.end()) difference.told_by = found->text;
  }
  return result;
}

Comparison SinglePeer::compare() {
  cluster_.pause(kAftermath);
  if (Comparison result = compare_now(); result.silent_text().empty()) return result;
  cluster_.pause(kLateMessageWithin);
  return compare_now();
}

}  // namespace simulation
