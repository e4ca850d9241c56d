#include "node/cli/diagnose/doctor.h"

#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "node/cli/common/admin_client.h"
#include "node/cli/common/store_place.h"
#include "node/cli/diagnose/doctor_probe.h"
#include "node/cli/diagnose/doctor_reload.h"
#include "node/cli/diagnose/doctor_slack.h"
#include "node/cli/diagnose/doctor_socket.h"
#include "node/cli/diagnose/doctor_webhooks.h"
#include "node/config/config.h"
#include "node/config/local_access.h"
#include "node/core/version.h"
#include "node/disk/store_reader.h"
#include "node/os/log.h"
#include "node/os/system_facts.h"
#include "node/os/text_file.h"
#include "node/state/findings.h"

namespace node::cli {
namespace {

using Json = nlohmann::json;
namespace fs = std::filesystem;

constexpr std::chrono::seconds kProbePatience{3};  // For each peer that is not linked.
constexpr std::chrono::seconds kSlackPatience{5};
constexpr std::chrono::milliseconds kLinkAskedEvery{100};

struct DoctorOptions {
  AdminOptions admin;
  bool json = false;
};

// One look at one peer: what was found, and at what was looked.
class Examination {
 public:
  explicit Examination(const DoctorOptions& options) : admin_(options.admin) {}

  void run() {
    look_at_config();
    look_at_files();
    look_at_slack();
    look_at_address();
    look_at_peer();
    if (status_.is_object()) {
      look_at_status();
      take(judge_reload(status_));
      const std::string data = data_dir_ + "/data.mdb";
      if (!data_dir_.empty() && ::access(data.c_str(), R_OK) == 0) look_at_store();
      look_at_links();
    } else if (!blind_ && !(data_dir_.empty() && !admin_.config.empty())) {
      look_at_what_is_stopped();  // Without its folder nobody knows whether it is.
    }
    std::stable_partition(findings_.begin(), findings_.end(),
                          [](const Finding& finding) { return finding.wrong; });
  }

  // Why nothing can be said; empty where something can.
  [[nodiscard]] const std::optional<crdt::Error>& blind() const { return blind_; }

  [[nodiscard]] Json to_json() const {
    Json found = Json::array();
    for (const Finding& finding : findings_) {
      found.push_back({{"name", finding.name},
                       {"wrong", finding.wrong},
                       {"what", finding.what},
                       {"todo", finding.todo}});
    }
    return {{"peer", name()},
            {"running", status_.is_object()},
            {"healthy", healthy()},
            {"findings", std::move(found)},
            {"looked_at", looked_at_}};
  }

  [[nodiscard]] std::string to_text() const {
    const auto wrong = std::ranges::count(findings_, true, &Finding::wrong);
    std::string out =
        name() + (wrong == 0   ? ": nothing is wrong.\n"
                  : wrong == 1 ? ": one thing is wrong.\n"
                               : ": " + std::to_string(wrong) + " things are wrong.\n");
    for (std::size_t i = 0; i < findings_.size(); ++i) {
      const Finding& finding = findings_[i];
      out += "\n" + std::to_string(i + 1) + ". " + finding.name +
             (finding.wrong ? "" : " (not a fault)") + "\n   " + escape_control(finding.what) +
             "\n   Do: " + escape_control(finding.todo) + "\n";
    }
    out += "\nlooked at: ";
    for (const std::string& part : looked_at_)
      out += (&part == looked_at_.data() ? "" : ", ") + part;
    return out + "\n";
  }

  [[nodiscard]] bool healthy() const { return std::ranges::none_of(findings_, &Finding::wrong); }

 private:
  [[nodiscard]] std::string name() const {
    if (status_.is_object() && status_.contains("name") && status_["name"].is_string()) {
      return escape_control(status_["name"].get<std::string>());
    }
    return config_ ? config_->replica.name : "this peer";
  }

  void find(std::string finding, std::string what, std::string todo) {
    findings_.push_back({std::move(finding), std::move(what), std::move(todo)});
  }

  void take(std::vector<Finding> findings) {
    for (Finding& finding : findings) findings_.push_back(std::move(finding));
  }

  void look_at_config() {
    data_dir_ = admin_.data;
    const std::string& path = admin_.config;
    if (path.empty() && data_dir_.empty()) return;
    const auto place = enter_place({path, data_dir_});
    if (path.empty()) return;
    if (const auto file = read_text_file(path); !file) {
      blind_ = file.error();
      return;
    }
    looked_at_.emplace_back("configuration");
    if (auto config = load_config(path)) {
      config_ = std::move(*config);
      data_dir_ = config_->data_dir;
      return;
    } else {
      find("bad-configuration", config.error().message,
           "correct that. Until then the peer cannot start, and a running peer keeps its old "
           "settings");
    }
    data_dir_ = place ? place->data_dir : data_dir_of_peer_using(path);
    if (place || data_dir_.empty()) return;
    admin_.data = data_dir_;
    admin_.config.clear();
  }

  void look_at_files() {
    if (config_) {
      for (const std::string& warning : config_->warnings) {
        find("exposed-secret", warning.substr(0, warning.find("; ")),
             warning.find("; ") == std::string::npos ? "chmod 600 it"
                                                     : warning.substr(warning.find("; ") + 2));
      }
    }
    if (data_dir_.empty()) return;
    looked_at_.emplace_back("secrets' permissions");
    for (const std::string& file :
         {operator_token_file(data_dir_), reader_token_file(data_dir_), data_dir_ + "/data.mdb"}) {
      struct stat info {};
      if (::stat(file.c_str(), &info) != 0 || (info.st_mode & (S_IROTH | S_IWOTH)) == 0) continue;
      find("exposed-secret", "every user of this machine can read " + file, "chmod 600 " + file);
    }
    look_at_disk();
  }

  void look_at_slack() {
    if (config_ && config_->admits_no_workspace()) {
      find("no-workspace", kNoWorkspaceWarning, "list the workspace ids");
    }
    if (config_ && !config_->replica.previous_signing_secret.empty()) {
      findings_.push_back({"previous-signing-secret",
                           "the previous signing secret is still accepted",
                           "remove it when the rotation is complete", false});
    }
    if (config_) take(examine_app_token(config_->slack_api, kSlackPatience));
    if (!config_ || (config_->slack_api.token.empty() && config_->slack_api.lacks.empty())) return;
    looked_at_.emplace_back("Slack's Web API");
    take(examine_slack_api(config_->slack_api, kSlackPatience));
  }

  void look_at_address() {
    if (!config_ || config_->replica.gossip.address.empty()) return;
    looked_at_.emplace_back("address");
    take(examine_address(config_->replica.gossip.address));
  }

  // By itself where the peer does not say.
  void look_at_disk() {
    const DiskSpace disk = disk_space_of(data_dir_);
    if (disk.bytes == 0) return;
    looked_at_.emplace_back("disk");
    disk_ = judge_disk(disk.free_bytes, disk.bytes, config_ ? config_->disk_reserve_bytes : 0,
                       data_dir_);
    look_at_put_aside();
  }

  // Of a store that was damaged, and filled anew.
  void look_at_put_aside() {
    std::error_code unknown;
    std::string files;
    for (const auto& entry : fs::directory_iterator(data_dir_, unknown)) {
      const std::string name = entry.path().filename();
      if (name.starts_with("data.mdb.damaged-")) files += (files.empty() ? "" : ", ") + name;
    }
    if (files.empty()) return;
    find("store-put-aside",
         "the store was found damaged, put aside in " + data_dir_ + " as " + files +
             ", and filled anew from the other peers: what only this peer held by then is lost",
         "look at the disk (dmesg, smartctl -a). Where another peer may have been away at that "
         "time, have people look at their last tasks; then delete what was put aside");
  }

  void look_at_peer() {
    if (blind_) return;
    auto client = AdminClient::open(admin_);
    if (!client) {
      unreached_ = client.error();
      if (admin_.config.empty() && data_dir_.empty()) blind_ = client.error();
      return;
    }
    const auto answer = client->call("GET", "/status");
    if (!answer) {
      unreached_ = answer.error();
    } else if (answer->status != 200) {
      refused(*client, refusal_in(*answer));
    } else {
      status_ = Json::parse(answer->body, nullptr, false);
      if (!status_.is_object()) refused(*client, crdt::Error("what answers there is no peer"));
      const auto metrics = client->call("GET", "/metrics");
      if (metrics) take(judge_socket_mode(metrics->body));
      const auto webhooks = client->call("GET", "/api/v1/webhooks");
      if (webhooks) take(judge_webhooks(webhooks->body));
    }
  }

  // By this peer, or by somebody who has taken its port meanwhile.
  void refused(const AdminClient& client, crdt::Error why) {
    if (data_dir_.empty() || !holder_of_store(data_dir_).empty()) {
      blind_ = std::move(why);
    } else {
      unreached_ = crdt::Error("something else answers at its address " + client.address());
    }
  }

  void look_at_what_is_stopped() {
    looked_at_.emplace_back("store");
    const std::string holder = data_dir_.empty() ? "" : holder_of_store(data_dir_);
    std::error_code unknown;
    const bool stored = !data_dir_.empty() && fs::exists(data_dir_ + "/data.mdb", unknown);
    if (!holder.empty()) {
      find("locked-store",
           "the store in " + data_dir_ + " is open in " + holder +
               ", which does not answer as this peer: " + unreached_.message,
           "see what it is (ps -p PID). If it is a peer that hangs, stop it; if it is another "
           "peer's, give each peer a data_dir of its own");
    } else {
      find("not-running", "the peer does not run: " + unreached_.message,
           "start it: muster serve --config FILE (or systemctl start muster); its log says why "
           "it ended");
    }
    if (!stored && !data_dir_.empty()) {
      find("no-store", "there is no store in " + data_dir_,
           "if this peer never ran, nothing: the first start makes one. Else look where its files "
           "went (is the disk mounted?) before you start it, or restore a backup");
    }
    if (!data_dir_.empty() && ::access(data_dir_.c_str(), W_OK) != 0 && errno != ENOENT) {
      find("unwritable-folder",
           "nothing can be written to " + data_dir_ + ": " + std::strerror(errno),
           "see how its disk is mounted (findmnt -T), and who owns the folder");
    }
    if (stored && holder.empty()) look_at_store();
    take(disk_);
    if (holder.empty()) look_at_ports();
    look_at_limits();
  }

  void look_at_store() {
    const auto store = StoreReader::open(data_dir_);
    if (!store) {
      find("bad-store", store.error().message,
           "where it is damaged, start the peer: one that has others puts it aside and is filled "
           "by them, a lone one needs muster restore; where this is about permissions, see "
           "that the folder and all in it belong to the peer's user (chown -R), and look as that "
           "user or with sudo");
    } else if (config_) {
      const auto own = check_peer_of_store((*store)->snapshot().marker(), data_dir_,
                                           config_->replica.gossip.cluster, config_->replica.name);
      if (!own) {
        find("other-store", own.error().message,
             "put back what was changed: name, peers.cluster or data_dir");
      }
    }
  }

  void look_at_ports() {
    if (!config_) return;
    looked_at_.emplace_back("ports");
    for (const std::string& address :
         {config_->slack_listen, config_->admin_listen, config_->peers_listen}) {
      const std::string why = why_no_listener(address);
      if (why.empty()) continue;
      find("port-taken", why,
           "see who listens there (ss -ltnp), stop that or give this peer another address");
    }
  }

  void look_at_limits() {
    if (!config_) return;
    looked_at_.emplace_back("descriptors");
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
    take(judge_descriptors(0, limit.rlim_max, config_->connections_max));  // serve takes them all.
  }

  void look_at_status() {
    for (const char* part : {"Slack's signatures", "clock", "store", "versions"}) {
      looked_at_.emplace_back(part);
    }
    take(judge_status(status_, "muster " + std::string(kVersion)));
    const Json system = status_.value("system", Json::object());
    if (!config_ || !system.contains("descriptors_max")) return;
    looked_at_.emplace_back("descriptors");
    take(judge_descriptors(system.value("descriptors", std::uint64_t{0}),
                           system.value("descriptors_max", std::uint64_t{0}),
                           config_->connections_max));
  }

  void look_at_links() {
    if (status_.value("member_state", "") == "removed") return;  // Nobody links with it.
    const Json peers = status_.value("peers", Json::array());
    looked_at_.push_back("links with " + std::to_string(peers.size()) +
                         (peers.size() == 1 ? " peer" : " peers"));
    look_at_own_door();
    for (const Json& peer : peers) {
      const std::string state = peer.is_object() ? peer.value("state", "") : "linked";
      if (state == "linked" || state == "relayed") continue;
      look_at_link(peer);
    }
  }

  // What others are told to dial. A way that is barred says nothing: routers may not lead back.
  void look_at_own_door() {
    if (!config_ || config_->replica.gossip.address.empty()) return;
    const gossip::Config& gossip = config_->replica.gossip;
    const PeerProbe probe = probe_peer(gossip.address, gossip.cluster,
                                       gossip::public_key_of(gossip.identity), kProbePatience);
    const bool refused = probe.reached == PeerProbe::Reached::kNobody &&
                         probe.detail.find(std::strerror(ECONNREFUSED)) != std::string::npos;
    if (!refused && probe.reached != PeerProbe::Reached::kOtherKey) return;
    find("wrong-address",
         "others are told to reach this peer at " + gossip.address + ", and there is " +
             (refused ? "nobody" : "another peer"),
         "set peers.address to where peers.listen is reached from the other machines, and restart "
         "this peer");
  }

  void look_at_link(const Json& peer) {
    const std::string name = escape_control(peer.value("name", ""));
    const std::string address = peer.value("address", "");
    std::optional<gossip::PublicKey> key;
    if (const auto told = gossip::public_key_from_hex(peer.value("public_key", ""))) key = *told;
    const std::string where = name + " at " + escape_control(address);
    if (!config_ || address.empty()) {
      return find("unreachable-peer", "there is no link with " + where,
                  "run the doctor with --config, so that it can try that peer");
    }
    const std::string& cluster = config_->replica.gossip.cluster;
    const PeerProbe probe = probe_peer(address, cluster, key, kProbePatience);
    if (probe.reached == PeerProbe::Reached::kPeer && links_soon(peer)) return;
    judge_probe(where, name, probe);
  }

  // Where one of them has just started, their link is a matter of a moment.
  [[nodiscard]] bool links_soon(const Json& peer) const {
    auto client = AdminClient::open(admin_);
    const auto until = std::chrono::steady_clock::now() + kProbePatience;
    while (client && std::chrono::steady_clock::now() < until) {
      const auto status = client->ask("GET", "/status");
      if (!status) return false;
      for (const Json& now : status->value("peers", Json::array())) {
        if (now.value("name", "") == peer.value("name", "") && now.value("state", "") == "linked") {
          return true;
        }
      }
      std::this_thread::sleep_for(kLinkAskedEvery);
    }
    return false;
  }

  // Where the address of a peer stands, and its key: in the roster, or in each configuration.
  [[nodiscard]] bool has_roster() const { return !status_.value("member_state", "").empty(); }

  [[nodiscard]] std::string removal_of(const std::string& name) const {
    return "muster peers remove " + name + " --force --config " + admin_.config +
           " --operator-key FILE";
  }

  void judge_probe(const std::string& where, const std::string& name, const PeerProbe& probe) {
    using Reached = PeerProbe::Reached;
    const std::string no_link = "there is no link with " + where;
    switch (probe.reached) {
      case Reached::kNobody:
        return find("unreachable-peer", no_link + ": a connection fails: " + probe.detail,
                    "see that " + name + " runs, that " +
                        (has_roster() ? "muster peers list" : "peers.list") +
                        " has its address, and that no firewall lies between" +
                        (has_roster() ? "; where it never comes back, " + removal_of(name) : ""));
      case Reached::kSilent:
        return find(
            "unreachable-peer", no_link + ": the connection stands, but " + probe.detail,
            "see what listens there: it is no peer, or one that hangs or cannot store anything "
            "(muster doctor on its machine says so)");
      case Reached::kOtherCluster:
        return find("other-cluster",
                    no_link + ": what answers there is no peer of cluster \"" +
                        config_->replica.gossip.cluster + "\" that speaks this version's protocol",
                    "compare peers.cluster in both configurations and muster --version on both "
                    "machines, and see that the address is " +
                        name + "'s");
      case Reached::kOtherKey:
        return find("other-key", no_link + ": what answers there has another key, " + probe.detail,
                    has_roster()
                        ? "the address leads to another peer, or " + name +
                              " was set up anew: then it needs a token of its own (muster invite, "
                              "muster join), and its old entry goes with " +
                              removal_of(name)
                        : "if " + name +
                              " was set up anew, put this key into its public_key in peers.list; "
                              "else the address leads to another peer");
      case Reached::kPeer:
        return find(
            "refused-link", no_link + ", although it answers there and proves its key",
            "see that " + name +
                (has_roster() ? " knows this peer (muster peers list there)"
                              : " lists this peer with the right public_key") +
                ", and reaches this one's peers.listen: of two peers, the one with the smaller key "
                "dials. Where muster doctor there finds a doubled peer, stop the copy");
    }
  }

  AdminOptions admin_;
  std::optional<Config> config_;
  std::string data_dir_;
  Json status_;
  crdt::Error unreached_;
  std::optional<crdt::Error> blind_;
  std::vector<Finding> disk_;
  std::vector<Finding> findings_;
  std::vector<std::string> looked_at_;
};

int doctor(const DoctorOptions& options) {
  Examination examination(options);
  examination.run();
  if (examination.blind()) {
    std::cerr << "muster: cannot look: " << escape_control(examination.blind()->message) << "\n";
    return kUnusable;
  }
  if (options.json) {
    std::cout << examination.to_json().dump(2, ' ', false, Json::error_handler_t::replace) << "\n";
  } else {
    std::cout << examination.to_text();
  }
  return examination.healthy() ? kDone : kFailed;
}

}  // namespace

void add_doctor(CLI::App& app, Action& action) {
  auto options = std::make_shared<DoctorOptions>();
  CLI::App* command =
      app.add_subcommand("doctor", "find out what is wrong with a peer, and what to do");
  add_admin_options(*command, options->admin);
  command->add_flag("--json", options->json, "findings as JSON, for programs");
  command->footer(
      "Run it on the peer's machine with --config: then it can look at files and ports and try\n"
      "the other peers, too. The peer may be stopped.\n"
      "Exit code 0: nothing is wrong. 1: something is. 2: it could not look.\n"
      "Example:\n  muster doctor --config /var/lib/muster/config.json");
  command->callback([options, &action] {
    require_peer(options->admin);
    action = [options] { return doctor(*options); };
  });
}

}  // namespace node::cli
