#include "node/demo/prompt/process_backend.h"

#include <csignal>

#include "node/demo/harness/loopback_port.h"
#include "node/demo/harness/membership.h"
#include "node/demo/interpreter/operator_lines.h"
#include "node/demo/interpreter/peer_admin.h"
#include "node/os/text_file.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

constexpr std::chrono::minutes kRealSleepMax{10};
constexpr std::uint64_t kUnmetDiskReserve = std::uint64_t{1} << 44;  // The largest valid reserve.

crdt::Error needs_virtual_time(const std::string& what) {
  return crdt::Error(what + " needs virtual time; run the file with muster-sim --scenario");
}

// These requests can give a peer the address of a real server, or select one by default.
bool may_name_server(const ApiLine& line) {
  const auto is_for = [&](const char* path) { return line.target.contains(path); };
  return line.method != "GET" && (line.body.contains("://") || is_for("providers") ||
                                  is_for("tracker") || is_for("s3") || is_for("%"));
}

}  // namespace

bool changes_roster(const DemoLine& line) {
  const auto* call = std::get_if<ApiLine>(&line);
  return call != nullptr ? call->target == kRosterEntriesPath
                         : is_line<AddPeerLine, RemovePeerLine>(line);
}

ProcessBackend::Done ProcessBackend::start_all() {
  Done started = cluster_.start_all();
  route_events();
  return started;
}

void ProcessBackend::stop_all() {
  for (const int peer : frozen_) cluster_[peer].kill();
  cluster_.stop_all();
}

void ProcessBackend::route_events() {
  std::vector<std::uint16_t> ports = cluster_.slack_ports();
  for (const int peer : frozen_) std::erase(ports, cluster_[peer].slack_port());
  fake_slack().send_events_to(ports, cluster_.signing_secret());
}

ProcessBackend::Done ProcessBackend::require_running(int peer) {
  if (!cluster_[peer].running()) return crdt::Error(name_of(peer) + " is down");
  return frozen_.contains(peer) ? crdt::Error(name_of(peer) + " is frozen") : Done();
}

crdt::Result<HttpReply> ProcessBackend::send(int peer, HttpRequest request) {
  if (const Done up = require_running(peer); !up) return up.error();
  const bool is_admin = request.listener == Listener::kAdmin;
  if (is_admin && request.authorization.empty()) {
    const auto token = read_text_file(cluster_[peer].store() / "operator.token");
    if (!token) return token.error();
    request.authorization = crdt::concat("Bearer ", without_padding(token->text));
  }
  HttpHeaders headers{{"Content-Type", request.content_type},
                      {"Authorization", request.authorization},
                      {"Cookie", request.cookie}};
  std::erase_if(headers, [](const auto& header) { return header.second.empty(); });
  for (const std::string& one : request.signatures) headers.emplace_back("X-Slack-Signature", one);
  for (const std::string& one : request.timestamps)
    headers.emplace_back("X-Slack-Request-Timestamp", one);
  const std::uint16_t port = is_admin ? cluster_[peer].admin_port() : cluster_[peer].slack_port();
  HttpClient& client =
      clients_.try_emplace(port, "127.0.0.1", port, AdminClient::kAnswerWithin).first->second;
  const auto answer = client.call({request.method, request.target, headers, request.body});
  if (!answer) return answer.error();
  return HttpReply{.status = answer->status, .body = answer->body, .headers = answer->headers};
}

ProcessBackend::Done ProcessBackend::require_support(const DemoLine& line) {
  if (is_line<BeginLine>(line)) return needs_virtual_time("begin");
  if (is_line<NoSamplesLine, ProvidersLine>(line))
    return crdt::Error(
        "the demo's peers are set up already; run the file with muster-sim --scenario");
  if (is_line<ApiLine>(line) && may_name_server(std::get<ApiLine>(line)))
    return crdt::Error("this could send real requests; run the file with muster-sim --scenario");
  if (is_line<ClockLine>(line)) return needs_virtual_time("clock");
  if (is_line<SleepLine>(line) && std::get<SleepLine>(line).time > kRealSleepMax)
    return needs_virtual_time("a sleep of more than 10 minutes");
  if (is_line<PeersLine>(line) && std::get<PeersLine>(line).count != cluster_.size())
    return crdt::Error("the peers have started already");
  if (changes_roster(line) && cluster_.options().membership == LocalCluster::kListed)
    return crdt::Error(
        "to add, drain or remove a peer, begin with the line peers 3, and do not use --dir");
  if (is_line<ApplyLine>(line) && !cluster_.deletes_folder())
    return crdt::Error(
        "apply does not work with --dir or --keep, because its fake phones end with this run");
  for (const char* key : {"paging", "s3", "slack", "webhooks"}) {
    if (!is_line<ApplyLine>(line) || !own_settings_.contains(key)) continue;
    return crdt::Error(
        crdt::concat("apply could send real messages, because --settings has the key ", key));
  }
  return {};
}

ProcessBackend::Done ProcessBackend::control(int peer, PeerAction action) {
  LocalPeer& process = cluster_[peer];
  Done done;
  frozen_.erase(peer);
  switch (action) {
    case PeerAction::kStart:
      clients_.clear();
      done = process.start();
      break;
    case PeerAction::kKill:
    case PeerAction::kPowerOff:
      process.kill();
      break;
    case PeerAction::kStop:
      if (!process.stop() && process.exit_code() == -SIGKILL)
        done = crdt::Error(name_of(peer) + " did not stop when asked and was killed");
      break;
    case PeerAction::kFreeze:
      frozen_.insert(peer);
      process.signal(SIGSTOP);
      break;
    case PeerAction::kThaw:
      process.signal(SIGCONT);
      done = await_disk_state(peer);
  }
  route_events();
  return done;
}

void ProcessBackend::set_link(int a, int b, const LinkSituation& there, const LinkSituation& back) {
  PeerLinks& links = cluster_.links();
  links.set_faults(a, b, {.delay = there.latency, .held = there.is_cut});
  links.set_faults(b, a, {.delay = back.latency, .held = back.is_cut});
  if (there.is_cut && back.is_cut && !there.is_unnoticed) return links.cut(a, b);
  links.heal(a, b);
}

ProcessBackend::Done ProcessBackend::set_clock(int, std::chrono::seconds) {
  return needs_virtual_time("clock");
}

// A peer refuses changes as soon as its disk has less room than the reserve.
ProcessBackend::Done ProcessBackend::set_disk_full(int peer, bool is_full) {
  is_disk_full_[peer] = is_full;
  nlohmann::json reserve;
  if (is_full) reserve = kUnmetDiskReserve;
  const Done merged = cluster_[peer].merge_settings({{"store", {{"disk_reserve_bytes", reserve}}}});
  return merged && require_running(peer) ? await_disk_state(peer) : merged;
}

ProcessBackend::Done ProcessBackend::await_disk_state(int peer) {
  const auto has_reloaded = [&] {
    const auto status = PeerAdmin{*this, peer}.ask("GET", "/status");
    if (!status) return false;
    const nlohmann::json& reserve =
        slack::child(slack::child(*status, "system"), "disk_reserve_bytes");
    return (reserve == kUnmetDiskReserve) == is_disk_full_[peer];
  };
  const auto reloaded = await(has_reloaded, LocalCluster::kSettleWithin);
  if (!reloaded) return reloaded.error();
  return *reloaded ? Done() : crdt::Error(name_of(peer) + " did not reload its configuration");
}

ProcessBackend::Done ProcessBackend::join(int peer, int sponsor) {
  if (peer > cluster_.size()) {
    if (const auto added = cluster_.add(configured_name_of(peer)); !added) return added.error();
  }
  return invite_and_join(cluster_, cluster_[peer], sponsor);
}

ProcessBackend::Done ProcessBackend::remove(const RemovePeerLine& line) {
  std::vector<std::string> words{"peers", "remove", configured_name_of(line.leaver), "--yes"};
  if (line.force) words.emplace_back("--force");
  return run_command(line.peer, words);
}

ProcessBackend::Done ProcessBackend::set_draining(int peer, int member, bool is_draining) {
  return run_command(peer,
                     {"peers", is_draining ? "drain" : "activate", configured_name_of(member)});
}

ProcessBackend::Done ProcessBackend::run_command(int peer, const std::vector<std::string>& words) {
  constexpr std::string_view kProgram = "muster: ";
  const CommandResult result = run_as_operator(cluster_, words, peer);
  if (result.code == 0) return {};
  const std::string_view message = without_padding(result.output);
  return crdt::Error(
      std::string(message.substr(message.starts_with(kProgram) ? kProgram.size() : 0)));
}

// The demo has no proxies, so a site has no address.
ProcessBackend::Done ProcessBackend::set_site(const std::string& name, const SiteSituation& site) {
  for (const int peer : site.peers) {
    if (Done merged = cluster_[peer].merge_settings({{"site", {{"name", name}}}}); !merged)
      return merged;
  }
  return {};
}

// Each peer's file has ntfy.
ProcessBackend::Done ProcessBackend::set_provider(int peer, const std::string& name,
                                                  const nlohmann::json& form) {
  if (name == "ntfy") return {};
  const auto set =
      PeerAdmin{*this, peer}.ask("PATCH", "/api/v1/providers/" + name + "?wait=local", form);
  return set ? Done() : set.error();
}

std::string ProcessBackend::status_page_url() {
  return "http://" + loopback_address(cluster_[1].status_port());
}

}  // namespace node::cli
