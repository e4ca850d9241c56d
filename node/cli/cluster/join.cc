// `muster join`: uses an invitation token to create a peer that joins an existing cluster.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <boost/asio/ip/tcp.hpp>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>
#include "gossip/roster/join_refusal.h"
#include "node/cli/cluster/commands.h"
#include "node/cli/cluster/join_folder.h"
#include "node/cli/cluster/peer_options.h"
#include "node/cli/cluster/prompt.h"
#include "node/cli/diagnose/doctor_probe.h"
#include "node/config/member_secrets.h"
#include "node/net/dial.h"
#include "node/net/host_port.h"
#include "node/os/entropy.h"
#include "node/os/log.h"
#include "node/os/named_file.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

constexpr std::chrono::seconds kSponsorTimeout{5};  // Equal to the sponsor's own timeout.

struct JoinOptions {
  std::string token = "-";
  std::string dir;
  std::string name;
  std::string address;
  ListenAddresses listen_addresses;
  SiteChoice site;
  bool json = false;
};

crdt::Error unreachable(const gossip::Sponsor& sponsor, const std::string& why) {
  return crdt::Error("no answer from " + sponsor.address + " (" + why + ")");
}

// Returns one sponsor's answer, or an Error if it gave none. Keeps `folder` if the connection ended
// after the request was sent, because the sponsor may have accepted it.
crdt::Result<gossip::JoinAnswer> ask_sponsor(const gossip::Token& token,
                                             const gossip::Sponsor& sponsor,
                                             const gossip::PrivateKey& identity,
                                             const gossip::JoinRequest& request,
                                             JoinFolder& folder) {
  boost::asio::io_context io;
  auto socket = dial_within(io, sponsor.address, kSponsorTimeout);
  if (!socket) return unreachable(sponsor, socket.error().message);
  boost::asio::ip::tcp::iostream stream{boost::asio::ip::tcp::socket(std::move(*socket))};
  stream.expires_after(kSponsorTimeout);
  crdt::Rng rng(seed_from_system());
  gossip::Joiner joiner(token, sponsor, identity, request, rng);
  stream << joiner.start() << std::flush;
  std::array<char, 4096> piece{};
  while (!joiner.answer()) {
    if (stream.peek() == std::char_traits<char>::eof()) {
      if (joiner.asked()) folder.keep();
      const bool closed = stream.error() == boost::asio::error::eof;
      return unreachable(
          sponsor,
          closed
              ? "it closed the connection; the token may be for another cluster, or no longer valid"
              : stream.error().message());
    }
    const auto size = stream.readsome(piece.data(), piece.size());
    const auto next = joiner.receive({piece.data(), static_cast<std::size_t>(size)});
    if (!next) return unreachable(sponsor, next.error().message);
    stream << *next << std::flush;
  }
  return *joiner.answer();
}

// Tries the sponsors in order, and returns the first final answer, which may be a refusal.
crdt::Result<gossip::JoinAnswer> ask_sponsors(const gossip::Token& token,
                                              const gossip::PrivateKey& identity,
                                              const gossip::JoinRequest& request,
                                              JoinFolder& folder) {
  std::string failures;
  for (const gossip::Sponsor& sponsor : token.sponsors) {
    auto answer = ask_sponsor(token, sponsor, identity, request, folder);
    if (answer && !should_try_next_sponsor(*answer)) return answer;
    failures += failures.empty() ? "" : "; ";
    failures += answer ? sponsor.address + ": " + answer->refusal : answer.error().message;
  }
  return crdt::Error(failures +
                     ". Try again with the same token when one of these peers is reachable, "
                     "or create a new one");
}

crdt::Result<gossip::Token> read_join_token(const std::string& text) {
  if (text != "-") return gossip::token_from_text(text);
  const auto line =
      can_prompt() ? prompt_secret("Paste the token from muster invite") : read_first_line("-");
  if (!line) return line.error();
  if (line->empty()) return crdt::Error("no token was given; create one with muster invite");
  return gossip::token_from_text(*line);
}

// False if the address is another machine's, or if the sponsor listens there on this machine.
bool can_listen_at(const std::string& text, const ListenAddresses& own) {
  const auto address = parse_host_port(text);
  if (!address) return false;
  for (const std::string& other : {own.peers, own.slack, own.admin}) {
    if (collide(*address, parse_host_port(other).value())) return false;
  }
  boost::system::error_code error;
  const boost::asio::ip::tcp::endpoint endpoint(boost::asio::ip::make_address(address->host, error),
                                                address->port);
  boost::asio::io_context context;
  boost::asio::ip::tcp::acceptor probe(context);
  if (!error) probe.open(endpoint.protocol(), error);
  if (!error) probe.bind(endpoint, error);
  return !error;
}

// Only the operator opens the admin listener to other machines.
void copy_listeners(MemberSecrets& secrets, NodeFiles& files) {
  const auto is_open = [](const std::string& address) {
    return !address.empty() && !address.starts_with("127.") && !address.starts_with("[::1]") &&
           !address.starts_with("localhost:");
  };
  if (!secrets.console_url.empty())
    files.sections["admin"] = {{"listen", files.listen_addresses.admin},
                               {"public_url", secrets.console_url}};
  if (is_open(secrets.admin_listen) && !is_open(files.listen_addresses.admin))
    secrets.not_copied.emplace_back("admin.listen");
  if (can_listen_at(secrets.status_listen, files.listen_addresses)) {
    files.sections["status"]["listen"] = secrets.status_listen;
  } else if (!secrets.status_listen.empty()) {
    secrets.not_copied.emplace_back("status.listen");
  }
}

// Moves the sponsor's answer into `files`. Returns the keys that the operator must copy by hand.
std::vector<std::string> apply_join_answer(gossip::JoinAnswer answer, NodeFiles& files) {
  Membership membership;
  membership.operators.insert(answer.operators.begin(), answer.operators.end());
  membership.entries = std::move(answer.entries);
  files.membership = std::move(membership);
  files.cluster_secret = answer.cluster_secret;
  MemberSecrets secrets = parse_member_secrets(answer.secrets);
  files.signing_secret = secrets.signing_secret;
  files.bot_token = secrets.bot_token;
  files.app_token = secrets.app_token;
  files.client_secret = secrets.client_secret;
  files.slack_settings = secrets.slack_settings;
  files.sections = secrets.sections;
  files.file_names = secrets.file_names;
  files.socket_mode = !files.app_token.empty();
  files.cluster_has_slack = secrets.cluster_has_slack;
  copy_listeners(secrets, files);
  return secrets.not_copied;
}

// Builds the new peer's settings from the command line and the token.
crdt::Result<NodeFiles> files_of(const JoinOptions& options, const gossip::Token& token) {
  NodeFiles files;
  const auto dir = peer_dir_or_default(options.dir);
  if (!dir) return dir.error();
  files.dir = *dir;
  files.name = options.name.empty() ? default_name() : options.name;
  files.cluster = token.cluster;
  files.suffix = token.permit.suffix;
  files.listen_addresses = options.listen_addresses;
  files.address = options.address;
  files.site = options.site;
  const auto good = check_names(files.name, files.cluster, files.listen_addresses);
  if (!good) return good.error();
  if (const auto usable = complete_address(files.address, files.listen_addresses.peers); !usable)
    return usable.error();
  return files;
}

void print_json(const NodeFiles& files, const std::vector<std::string>& not_copied) {
  const nlohmann::json joined{{"name", files.name},
                              {"cluster", files.cluster},
                              {"letter", std::string(1, files.suffix)},
                              {"address", files.address},
                              {"public_key", gossip::to_hex(gossip::public_key_of(files.identity))},
                              {"config", files.dir + "/config.json"},
                              {"not_copied", not_copied}};
  std::cout << joined.dump(2) << "\n";
}

void print_joined(const NodeFiles& files, const std::vector<std::string>& not_copied) {
  std::cout << files.name << " has joined the cluster " << files.cluster << " at " << files.address
            << ".\n";
  if (files.cluster_has_slack) {
    std::cout << "It gets the cluster's settings when it starts.\n";
  } else if (files.slack_settings.value("enabled", true)) {
    std::cout << "It received the Slack app's secrets"
              << (files.client_secret.empty() ? "" : " and OAuth settings") << ".\n";
  }
  if (!not_copied.empty()) {
    std::cout << "\nIf another peer's config.json has these keys, copy them and their files:\n";
    for (const std::string& key : not_copied) std::cout << "  " << escape_control(key) << "\n";
  }
  std::cout << "\nStart the peer:\n  " << start_command(files.dir) << "\n\n"
            << kPrintProxyFilesAgain;
  if (files.site.url.empty()) {
    std::cout << "A proxy must be able to reach this peer's admin.listen, which is "
              << files.listen_addresses.admin << ".\n";
  }
}

// Returns the result of apply_join_answer().
crdt::Result<std::vector<std::string>> join(const gossip::Token& token, NodeFiles& files,
                                            JoinFolder& folder) {
  const auto request = request_to_join(token, files.identity, files.name, files.address);
  auto answer = ask_sponsors(token, files.identity, request, folder);
  if (!answer) return answer.error();
  if (const auto fault = fault_of(token, *answer)) return *fault;
  folder.keep();
  auto not_copied = apply_join_answer(std::move(*answer), files);
  if (const auto finished = folder.finish(files); !finished) return finished.error();
  return not_copied;
}

int run(const JoinOptions& options) {
  const auto token = read_join_token(options.token);
  if (!token) return failed(token.error(), kUnusable);
  auto files = files_of(options, *token);
  if (!files) return failed(files.error(), kUnusable);
  JoinFolder folder(files->dir);
  const auto identity = folder.open();
  if (!identity) return failed(identity.error(), kUnusable);
  files->identity = *identity;
  const auto not_copied = join(*token, *files, folder);
  if (!not_copied) return failed(not_copied.error());
  if (options.json) {
    print_json(*files, *not_copied);
    return kDone;
  }
  print_joined(*files, *not_copied);
  warn_of_address(files->address);
  return kDone;
}

}  // namespace

void add_join(CLI::App& app, Action& action) {
  auto options = std::make_shared<JoinOptions>();
  CLI::App* command = app.add_subcommand("join", "Create a peer that joins an existing cluster");
  command->add_option("TOKEN", options->token,
                      "Token from muster invite (default: ask, or read standard input)");
  add_dir_option(*command, options->dir);
  command->add_option("--name", options->name, "Name of the peer (default: the host name)");
  add_address_options(*command, options->address, options->listen_addresses);
  add_site_options(*command, options->site);
  command->add_flag("--json", options->json, "Print the result as JSON");
  command->footer(
      "The new peer receives the roster, the cluster secret, and the settings that are only in "
      "its\n"
      "sponsor's file. No file is overwritten. If the command is interrupted, run it again.\n\n"
      "Examples:\n  sudo muster join\n"
      "  muster invite | muster join --name b --dir ~/muster/b --port-offset 10");
  command->callback([options, &action] { action = [options] { return run(*options); }; });
}

}  // namespace node::cli
