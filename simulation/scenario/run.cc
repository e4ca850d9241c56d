#include "simulation/scenario/run.h"

#include <algorithm>
#include <sstream>

#include "node/demo/interpreter/session.h"
#include "node/os/time_zone.h"
#include "simulation/check/equality.h"
#include "simulation/core/shared_secret_cache.h"
#include "simulation/core/signature_cache.h"
#include "simulation/scenario/single_peer.h"
#include "simulation/scenario/transcript.h"
#include "simulation/scenario/virtual_backend.h"
#include "slack/base/text/ascii.h"

namespace simulation {
namespace {

using node::cli::is_line;
using node::cli::ScenarioLine;

class ScenarioRun {
 public:
  ScenarioRun(const node::cli::Scenario& scenario, const ScenarioSettings& settings)
      : scenario_(scenario),
        begins_(settings.begins),
        backend_({settings.seed, scenario.start, scenario.machines, begins_, settings.diagram}),
        session_(backend_, scenario.start.peers, node::cli::settings_reader_in(settings.folder),
                 {.out = output_, .is_script = true}) {
    if (!settings.compares) return;
    single_.emplace(backend_, session_, scenario.start,
                    node::cli::settings_reader_in(settings.folder));
    session_.observe([this](const node::cli::DemoLine& line) { single_->begin_line(line); });
  }

  ScenarioResult run(std::ostream& transcript) {
    Done done = session_.set_up(begins_, scenario_.start);
    if (done && single_) done = single_->set_up(begins_);
    backend_.finish_warm_up();
    account_.begin = backend_.elapsed();
    for (const ScenarioLine& line : scenario_.lines) {
      if (done) done = perform(line, transcript);
    }
    if (done) {
      done = check_healed();
      if (!done) done = crdt::Error("after healing: " + done.error().message);
    }
    if (!done) account_.failure = done.error().message;
    std::optional<Comparison> comparison;
    if (done && single_ && backend_.confirmed().given_up().empty()) {
      comparison = single_->compare();
      if (const std::string silent = comparison->silent_text(); !silent.empty())
        account_.failure = "after healing, nobody is told of this:\n" + silent;
    }
    finish_account();
    return {std::move(account_), backend_.confirmed().given_up(), std::move(comparison)};
  }

 private:
  using Done = crdt::Result<void>;

  Done perform(const ScenarioLine& line, std::ostream& transcript) {
    transcript << line.text << std::endl;
    if (is_line<node::cli::BlankLine>(line.parsed)) return {};
    backend_.confirmed().begin_line(line.number, is_line<node::cli::AgainLine>(line.parsed));
    const Done done = session_.perform(line.text);
    const node::cli::AddressedLine& by = session_.last_address();
    SeenStep step{backend_.elapsed(),
                  line.number,
                  by.user.value_or(""),
                  std::nullopt,
                  std::string(slack::trim(line.text)),
                  without_frames(output_.str())};
    if (by.peer > 0) step.peer = static_cast<NodeIndex>(by.peer - 1);
    if (single_) single_->end_line(without_frames(output_.str()));
    account_.steps.push_back(std::move(step));
    transcript << output_.str() << std::flush;
    output_.str("");
    return done ? Done() : node::cli::failure_at(line.number, line.text, done.error());
  }

  Done check_healed() {
    node::cli::DemoControls& controls = session_.controls();
    if (Done healed = session_.end_faults(); !healed) return healed;
    if (single_) single_->end_line("");
    if (Done settled = controls.settle(); !settled) return settled;
    std::vector<NodeIndex> members;
    for (const int peer : controls.situation().members())
      members.push_back(static_cast<NodeIndex>(peer - 1));
    Cluster& cluster = backend_.cluster();
    backend_.pause(VirtualBackend::kLull);  // Lets the boards follow.
    // The stores are compared below, also if their digests never agree.
    std::ignore = backend_.await([&] { return equal(cluster.machines(), members); },
                                 node::cli::DemoControls::kSettleWithin);
    const StoreView first = view_of(cluster.machine(members.front()).store());
    for (const NodeIndex node : members) {
      const StoreView view = view_of(cluster.machine(node).store());
      if (view == first) continue;
      return crdt::Error(crdt::concat("peers ", std::to_string(members.front() + 1), " and ",
                                      std::to_string(node + 1), " differ in ",
                                      first_difference(first, view)));
    }
    if (const std::string key = undeclared_document(first); !key.empty())
      return crdt::Error("the document " + key + " has no declared kind");
    return backend_.confirmed().check(first);
  }

  void finish_account() {
    for (const node::cli::PhoneMessage& message : session_.phones().messages()) {
      account_.steps.push_back({message.at - begins_ + VirtualBackend::kWarmUp, 0, message.person,
                                std::nullopt, "", session_.phones().sentence_for(message)});
    }
    std::ranges::stable_sort(account_.steps, {}, &SeenStep::at);
    account_.names = node::cli::demo_names(session_.controls().cast());
    account_.end = backend_.elapsed();
    backend_.finish_recording();
  }

  const node::cli::Scenario& scenario_;
  crdt::WallTime begins_;
  VirtualBackend backend_;
  std::ostringstream output_;  // Of the current line.
  node::cli::DemoSession session_;
  std::optional<SinglePeer> single_;
  ScenarioAccount account_{};
};

}  // namespace

crdt::Result<crdt::WallTime> beginning_of(const node::cli::Scenario& scenario, crdt::WallTime now) {
  using std::chrono::floor;
  const bool has_own_dates = scenario.find<node::cli::ApplyLine>() != nullptr;
  const crdt::WallTime usual = floor<std::chrono::hours>(has_own_dates ? now : kRunBegins);
  const ScenarioLine* line = scenario.find<node::cli::BeginLine>();
  if (line == nullptr) return usual;
  const auto& begin = std::get<node::cli::BeginLine>(line->parsed);
  auto day = begin.date.value_or(
      std::chrono::sys_days(floor<std::chrono::days>(usual.time_since_epoch())));
  if (begin.weekday) day += *begin.weekday - std::chrono::weekday(day);
  const crdt::WallTime local(day.time_since_epoch() + begin.clock);
  const auto guess = node::utc_offset_of(begin.zone, local);
  if (guess) return local - node::utc_offset_of(begin.zone, local - *guess).value();
  return node::cli::failure_at(
      line->number, line->text,
      crdt::Error(begin.zone + " is not a time zone such as Europe/Berlin"));
}

ScenarioResult run_scenario(const node::cli::Scenario& scenario, const ScenarioSettings& settings,
                            std::ostream& transcript) {
  clear_shared_secret_cache();
  clear_signature_cache();
  return ScenarioRun(scenario, settings).run(transcript);
}

}  // namespace simulation
