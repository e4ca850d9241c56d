#include "simulation/scenario/virtual_backend.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "node/admin/settings/store.h"
#include "node/core/version.h"
#include "node/demo/interpreter/peer_admin.h"
#include "node/os/time_zone.h"
#include "simulation/cluster/join_client.h"
#include "simulation/cluster/proxy.h"
#include "simulation/disk/journaled_disk.h"
#include "simulation/operators/roster_requests.h"
#include "slack/base/text/url.h"
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "slack/fake/picture.h"
#include "slack/fake/workspace.h"

namespace simulation {
namespace {

using node::cli::configured_name_of;
using node::cli::PeerAction;

// As on loopback, so that events come in the order in which they do in `muster demo`.
constexpr Duration kLoopbackDelay = 200us;
constexpr Duration kScenarioAnswerWithin = 3min;  // Above the wait of a removal or a join.

Options scenario_options(const VirtualBackend::Settings& settings) {
  return {.seed = settings.seed,
          .nodes = static_cast<std::uint64_t>(settings.machines),
          .members = static_cast<std::uint64_t>(settings.start.peers),
          .delay_min = kLoopbackDelay,
          .delay_mean = kLoopbackDelay,
          .drift_ppm = 0};
}

Trace trace_into(Diagram* diagram) {
  Trace trace;
  trace.set_diagram(diagram);
  return trace;
}

}  // namespace

VirtualBackend::VirtualBackend(const Settings& settings)
    : begins_(settings.begins - kWarmUp),
      start_(settings.start),
      checks_storage_(settings.checks_storage),
      configure_(settings.configure),
      random_(settings.seed, "scenario"),
      trace_(trace_into(settings.diagram)),
      cluster_(scenario_options(settings), scheduler_, trace_, coverage_,
               checks_storage_ ? journaled_storage(settings.seed) : memory_storage(),
               Cluster::Start::kEmpty) {
  cluster_.api().slack().setup().team = node::cli::kDemoTeam;
  cluster_.api().set_begins(begins_);
  cluster_.api().set_latency(kLoopbackDelay, kLoopbackDelay);
  connect_servers();
  provider_forms_["ntfy"] = node::cli::fake_provider_form("ntfy", phones_url(), mail_url());
  for (Machine& one : cluster_.machines()) one.clock().set_wall({}, begins_);
  const auto setups = first_setups(cluster_.options(), [](NodeIndex node) {
    return configured_name_of(static_cast<int>(node) + 1);
  });
  for (int peer = 1; peer <= settings.start.peers; ++peer)
    install(peer, setups[index_of(peer)].value());
  for (Machine& one : cluster_.machines()) one.process().start();
  if (settings.diagram != nullptr) recorder_.emplace(*settings.diagram, cluster_);
}

// A server that the simulator does not know accepts every request.
void VirtualBackend::connect_servers() {
  const auto near = [this](auto serve) {
    return [this, serve](NodeIndex, const slack::HttpCall& call, const slack::OnHttpResult& done) {
      scheduler_.after(2 * kLoopbackDelay, [done, result = serve(call)] { done(result); });
    };
  };
  Outbound& outbound = cluster_.outbound();
  outbound.set_tracker(near([this](const auto& call) { return tracker_.serve(call, now().wall); }));
  outbound.set_pager("", near([this](slack::HttpCall call) -> slack::HttpResult {
                       if (!call.mail && !call.url.starts_with(phones_url() + '/')) return {200};
                       if (!call.mail) call.url.erase(0, phones_url().size());
                       return phones_.serve(std::move(call), now().wall);
                     }));
  outbound.set_proxies([this](NodeIndex, const slack::HttpCall& probe, const auto& done) {
    std::optional<NodeIndex> preferred = 0;  // For a shared address.
    if (const auto site = sites_.find(std::string(slack::server_of_url(probe.url)));
        site != sites_.end()) {
      preferred = index_of(*site->second.peers.begin());
      if (site->second.is_lost) preferred.reset();
    }
    pass_probe_on(cluster_, scheduler_, preferred, probe, done);
  });
}

void VirtualBackend::give_providers(int peer) {
  auto& own = machine(peer).config().app.of<slack::oncall::PagingSettings>().providers;
  own = node::SharedSettings{.forms = provider_forms_}.providers().providers;
  std::erase_if(own, [&](const auto& one) { return !start_.has_provider(peer, one.first); });
}

void VirtualBackend::install(int peer, const Setup& setup) {
  machine(peer).set_up(setup);
  node::ReplicaConfig& config = machine(peer).config();
  config.name = configured_name_of(peer);
  config.gossip.software = crdt::concat("muster ", node::kVersion);
  config.utc_offset = node::utc_offset_of;
  config.slack_calls = config.app.has_slack = start_.has_provider(peer, node::cli::kSlackProvider);
  if (config.app.has_slack) enable_oauth(cluster_.api().slack().setup(), config);
  config.app.console_url = "https://console.test";
  config.app.of<slack::incident::TrackerSettings>() = tracker_.settings();
  give_providers(peer);
  if (configure_) configure_(config);
}

void VirtualBackend::finish_recording() {
  if (recorder_) recorder_->finish(elapsed());
}

// --- Time, Slack and requests ---

void VirtualBackend::run_until(const std::function<bool()>& is_done, Duration timeout) {
  const Time until = elapsed() + timeout;
  if (recorder_) recorder_->poll(elapsed());  // A line may have changed the links.
  while (!is_done() && scheduler_.step(until)) {
    if (recorder_) recorder_->poll(elapsed());
    send_events();
  }
}

void VirtualBackend::pass(Duration time) {
  const Time until = elapsed() + time;
  do {
    const std::optional<crdt::Instant> due = run_routine();
    const Time next = due ? std::min<Time>(until, due->time_since_epoch()) : until;
    run_until([] { return false; }, std::max<Duration>(next - elapsed(), 0us));
  } while (elapsed() < until);
}

bool VirtualBackend::pause(std::chrono::milliseconds time) {
  const Time until = elapsed() + time;
  while (until - elapsed() > kProxyChecksEvery) {
    for (Machine& one : cluster_.machines()) check_as_proxy(one.process());
    pass(kProxyChecksEvery);
  }
  pass(until - elapsed());
  return true;
}

void VirtualBackend::with_slack(const std::function<void(Workspace&)>& action) {
  action(cluster_.api().slack());
  send_events();
}

void VirtualBackend::send_events() {
  for (const auto& event : cluster_.api().slack().events().take()) deliver_event(event.body, 0);
}

void VirtualBackend::deliver_event(const std::string& body, std::size_t attempt) {
  if (is_slack_down()) return scheduler_.after(1s, [=, this] { deliver_event(body, attempt); });
  const auto retry = [this, body, next = attempt + 1] {
    if (next == slack::fake::kAttemptsMax) return;
    scheduler_.after(slack::fake::pause_before(next), [=, this] { deliver_event(body, next); });
  };
  std::vector<int> up;
  for (int peer = 1; index_of(peer) < cluster_.size(); ++peer) {
    if (require_running(peer)) up.push_back(peer);
  }
  if (up.empty()) return retry();
  node::HttpRequest request = request_from_slack(*this, body);
  request.retry = attempt > 0;
  request.uuid = {random_.next(), random_.next()};
  ++events_in_flight_;
  const OnHttpReply once = [this, retry, is_over = std::make_shared<bool>()](const auto& reply) {
    if (std::exchange(*is_over, true)) return;
    --events_in_flight_;
    if (!reply || reply->status != 200) retry();
  };
  scheduler_.after(slack::fake::kAnswerMax, [once] { once(std::nullopt); });
  machine(random_.pick(up)).process().request(std::move(request), once);
}

std::map<std::string, std::string> VirtualBackend::photos() {
  std::map<std::string, std::string> files;
  for (const char* name : {"ann.jpg", "beach.jpg", "siren.jpg"})
    files[name] = slack::fake::sample_picture(name);
  return files;
}

VirtualBackend::Done VirtualBackend::require_running(int peer) {
  if (machine(peer).running() && !machine(peer).process().paused()) return {};
  return crdt::Error(node::cli::name_of(peer) +
                     (machine(peer).running() ? " is frozen" : " is down"));
}

crdt::Result<node::HttpReply> VirtualBackend::send(int peer, node::HttpRequest request) {
  if (const Done up = require_running(peer); !up) return up.error();
  if (request.listener == node::Listener::kAdmin && request.authorization.empty() && !request.csrf)
    request.authorization = crdt::concat("Bearer ", kOperatorToken);
  request.uuid = {random_.next(), random_.next()};
  std::optional<StoreView> before;
  if (checks_storage_ && request.method != "GET") before = view_of(machine(peer).store());
  // The inner value is absent after a reset.
  const auto result = std::make_shared<std::optional<std::optional<node::HttpReply>>>();
  machine(peer).process().request(std::move(request),
                                  [result](const auto& reply) { result->emplace(reply); });
  run_until([&] { return result->has_value(); }, kScenarioAnswerWithin);
  if (!*result || !**result) return crdt::Error(node::cli::name_of(peer) + " did not answer");
  if (before) confirmed_.add(index_of(peer), *before, ***result);
  return std::move(***result);
}

// --- Faults ---

VirtualBackend::Done VirtualBackend::control(int peer, PeerAction action) {
  NodeProcess& process = machine(peer).process();
  switch (action) {
    case PeerAction::kStart:
      process.start();
      return require_running(peer);
    case PeerAction::kStop:
      process.submit(node::Draining{});
      run_until([&] { return !process.busy(); }, kScenarioAnswerWithin);
      [[fallthrough]];
    case PeerAction::kKill:
      process.crash(CrashKind::kProcess);
      break;
    case PeerAction::kPowerOff:
      process.crash(CrashKind::kHost);
      break;
    case PeerAction::kFreeze:
      process.pause(elapsed() + 2 * node::cli::kScenarioLengthMax);
      break;
    case PeerAction::kThaw:
      process.resume();
  }
  return {};
}

void VirtualBackend::set_link(int a, int b, const node::cli::LinkSituation& there,
                              const node::cli::LinkSituation& back) {
  Network& network = cluster_.network();
  const auto set = [&](NodeIndex from, NodeIndex to, const node::cli::LinkSituation& link) {
    network.conditions(from, to).delay_min = kLoopbackDelay + link.latency;
    if (link.is_cut == network.blocked(from, to)) return;
    link.is_cut ? network.block(from, to) : network.unblock(from, to);
  };
  set(index_of(a), index_of(b), there);
  set(index_of(b), index_of(a), back);
  if (there.is_cut && back.is_cut && !there.is_unnoticed) network.sever(index_of(a), index_of(b));
}

VirtualBackend::Done VirtualBackend::set_clock(int peer, std::chrono::seconds ahead) {
  machine(peer).clock().set_wall(elapsed(), now().wall + ahead);
  return {};
}

VirtualBackend::Done VirtualBackend::set_disk_full(int peer, bool is_full) {
  machine(peer).disk().set_full(is_full);
  return {};
}

VirtualBackend::Done VirtualBackend::set_slack_down(bool is_down) {
  for (NodeIndex node = 0; node < cluster_.size(); ++node) {
    cluster_.api().conditions(node) = {.down = is_down, .refuses_connections = true};
  }
  return {};
}

// --- Sites and providers ---

VirtualBackend::Done VirtualBackend::set_site(const std::string& name,
                                              const node::cli::SiteSituation& site) {
  const std::string url = "https://" + name + ".site.test";
  sites_[url] = site;
  for (const int peer : site.peers) {
    const slack::sites::Place place{name, url, name_of(index_of(peer)), "127.0.0.1:8080",
                                    "127.0.0.1:8081"};
    if (std::exchange(machine(peer).config().app.of<slack::sites::Place>(), place) != place)
      machine(peer).process().reload();
  }
  return {};
}

VirtualBackend::Done VirtualBackend::set_provider(int, const std::string& name,
                                                  const nlohmann::json& form) {
  const nlohmann::json before = provider_forms_[name];
  provider_forms_[name].update(form);
  for (int peer = 1; provider_forms_[name] != before && index_of(peer) < cluster_.size(); ++peer) {
    give_providers(peer);
    machine(peer).process().reload();
  }
  if (provider_forms_[name] != before) pass(20ms);  // The peers tell each other that they have it.
  return {};
}

// --- Members ---

VirtualBackend::Done VirtualBackend::join(int peer, int sponsor) {
  const std::uint64_t seed = cluster_.options().seed;
  const node::cli::PeerAdmin admin{*this, sponsor};
  const auto roster = admin.ask("GET", "/peers");
  if (!roster) return roster.error();
  const auto [draft, body] =
      draw_invitation(random_.rng(), operator_seed(seed), now().wall, *roster);
  const auto invited = admin.ask("POST", "/peers/invite", body);
  if (!invited) return invited.error();
  const gossip::Token token = complete_token(draft, *invited).value();
  const NodeIndex node = index_of(peer);
  const gossip::PrivateKey identity = identity_of(seed, node, 0);
  const auto answer =
      std::make_shared<crdt::Result<gossip::JoinAnswer>>(crdt::Error("no peer answered"));
  std::make_shared<JoinClient>(
      machine(peer), cluster_.network(), scheduler_, node,
      JoinClient::Parameters{
          token, request_to_join(token, identity, configured_name_of(peer), name_of(node)),
          identity},
      random_.seed(), [](NodeIndex) {}, [answer](const auto& given) { *answer = given; })
      ->start();
  run_until([&] { return !machine(peer).has_program(); }, kScenarioAnswerWithin);
  if (!*answer) return answer->error();
  install(peer, joined_setup(identity, token, **answer));
  return {};
}

VirtualBackend::Done VirtualBackend::change_member(int peer, int member, gossip::RosterState state,
                                                   std::string_view target) {
  const node::cli::PeerAdmin admin{*this, peer};
  const auto roster = admin.ask("GET", "/peers");
  if (!roster) return roster.error();
  for (const nlohmann::json& row : roster->at("peers")) {
    if (row.value("name", "") != configured_name_of(member)) continue;
    const crdt::Record entry =
        to_record(kClusterName, sign_as_operator(kClusterName, member_in(row, state),
                                                 operator_seed(cluster_.options().seed)));
    const auto taken = admin.ask("POST", target, {{"entry", crdt::to_hex(entry.value)}});
    return taken ? Done() : taken.error();
  }
  return crdt::Error(node::cli::name_of(peer) + " does not know " + node::cli::name_of(member));
}

VirtualBackend::Done VirtualBackend::set_draining(int peer, int member, bool is_draining) {
  using gossip::RosterState;
  return change_member(peer, member, is_draining ? RosterState::kDraining : RosterState::kActive,
                       "/peers/entries");
}

VirtualBackend::Done VirtualBackend::remove(const node::cli::RemovePeerLine& line) {
  const Done removed = change_member(line.peer, line.leaver, gossip::RosterState::kRemoved,
                                     line.force ? "/peers/entries" : "/peers/remove");
  if (!removed) return removed;
  cluster_.placement().set_role(index_of(line.leaver), MachineRole::kRemoved);
  if (line.force) confirmed_.give_up_on(index_of(line.leaver));
  return {};
}

}  // namespace simulation
