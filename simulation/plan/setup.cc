#include "simulation/plan/setup.h"

#include <algorithm>

#include "gossip/crypto/node_signature.h"
#include "gossip/roster/entry.h"
#include "simulation/core/random_stream.h"
#include "simulation/plan/webhooks.h"
#include "slack/domain/alert/model/record.h"
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "slack/domain/sites/place.h"
#include "slack/features/webhooks/settings.h"
#include "slack/workspace/persona/model/settings.h"

namespace simulation {
namespace {

// For runs with a retention of minutes. Between two moves of the cutoff, nodes finish purging and
// become idle.
constexpr std::chrono::seconds kCutoffStep{60};
constexpr std::chrono::seconds kCutoffCheckEvery{5};
constexpr std::size_t kReconciliationPartMin = 16;
constexpr std::uint32_t kNameSlotsFew = 24;  // A push refers to half a dozen names.

// A command adds about two keys to a store, so a reconciliation takes about a dozen parts in a run
// of any length. Each part is a round trip, and pairs of peers take turns. With a hundred parts,
// peers on slow links would reconcile for a minute after their stores are equal.
std::size_t reconciliation_part_size(const Options& options) {
  const auto commands = static_cast<std::size_t>(options.length / options.command_every);
  return std::max(kReconciliationPartMin, commands / 8);
}

std::vector<std::optional<Setup>> configured(const Options& options) {
  std::vector<gossip::PeerConfig> all;
  std::vector<std::optional<Setup>> setups(options.nodes);
  for (NodeIndex node = 0; node < options.nodes; ++node) {
    Setup& setup = setups[node].emplace();
    setup.identity = identity_of(options.seed, node, 0);
    setup.suffix = letter_of(node);
    all.push_back({name_of(node), name_of(node), public_key_of(setup.identity)});
  }
  for (NodeIndex node = 0; node < options.nodes; ++node) {
    setups[node]->peers = all;
    setups[node]->peers.erase(setups[node]->peers.begin() + static_cast<std::ptrdiff_t>(node));
  }
  return setups;
}

gossip::Member initial_member(const Setup& setup, NodeIndex node, const std::string& name) {
  return {public_key_of(setup.identity),
          verify_key_of(setup.identity),
          name,
          name_of(node),
          setup.suffix,
          gossip::RosterState::kActive,
          1};
}

gossip::PreSharedKey cluster_secret_of(std::uint64_t seed) {
  gossip::PreSharedKey secret;
  RandomStream(seed, "cluster secret").rng().fill(secret.bytes);
  return secret;
}

void enable_personas(const Options& options, node::ReplicaConfig& config) {
  enable_oauth({}, config);
  config.app.of<slack::PersonaSettings>() = {options.persona_queue, options.persona_queue,
                                             kPersonaSweep};
}

}  // namespace

void enable_oauth(const slack::fake::SlackSetup& workspace, node::ReplicaConfig& config) {
  config.app.client_id = workspace.client_id;
  config.app.client_secret = workspace.client_secret;
  config.app.public_url = "https://muster.test";
  config.app.workspaces = {workspace.team};
}

gossip::PrivateKey identity_of(std::uint64_t seed, NodeIndex node, std::uint64_t folder) {
  RandomStream random(seed, "keys", folder << 32 | node);
  return gossip::draw_private_key(random.rng());
}

gossip::SigningSeed operator_seed(std::uint64_t seed) {
  RandomStream random(seed, "operator");
  return gossip::draw_signing_seed(random.rng());
}

std::vector<std::optional<Setup>> first_setups(const Options& options,
                                               std::string (*name)(NodeIndex)) {
  if (options.members == 0) return configured(options);
  const gossip::SigningSeed by = operator_seed(options.seed);
  Setup shared;
  shared.cluster_secret = cluster_secret_of(options.seed);
  shared.operators = {verify_key_of(by)};
  std::vector<std::optional<Setup>> setups(options.nodes);
  for (NodeIndex node = 0; node < options.members; ++node) {
    Setup setup;
    setup.identity = identity_of(options.seed, node, 0);
    setup.suffix = letter_of(node);
    shared.roster.push_back(to_record(
        kClusterName, sign_as_operator(kClusterName, initial_member(setup, node, name(node)), by)));
    setups[node] = std::move(setup);
  }
  for (NodeIndex node = 0; node < options.members; ++node) {
    setups[node]->operators = shared.operators;
    setups[node]->roster = shared.roster;
    setups[node]->cluster_secret = shared.cluster_secret;
  }
  return setups;
}

node::ReplicaConfig config_of(const Options& options, NodeIndex node, const Setup& setup) {
  using std::chrono::duration_cast;
  using std::chrono::milliseconds;
  node::ReplicaConfig config;
  config.suffix = setup.suffix;
  config.name = name_of(node);
  config.signing_secret = kSigningSecret;
  config.slack_calls = options.slack_calls == 1;
  config.admin_tokens = {
      {"checker", node::AdminRole::kReader, node::hash_token(kReaderToken)},
      {"operator", node::AdminRole::kOperator, node::hash_token(kOperatorToken)}};
  gossip::Config& gossip = config.gossip;
  gossip.cluster = kClusterName;
  gossip.identity = setup.identity;
  gossip.offer_after = duration_cast<milliseconds>(options.offer_after);
  gossip.offer_rows_max = options.offer_rows;
  // Scales the other limits down to the simulated stores too.
  if (options.offer_rows < Options().offer_rows) {
    gossip.reconciliation_items_min = 6;
    gossip.reconciliation_part_max = reconciliation_part_size(options);
    gossip.name_slots = kNameSlotsFew;
    config.cache = {.recent_bytes = 0, .unloaded_bytes = 16 << 10};
  }
  gossip.scrub_after = duration_cast<milliseconds>(options.scrub_after);
  gossip.anti_entropy_every = duration_cast<milliseconds>(options.anti_entropy_every);
  gossip.mesh_max = options.mesh_max;
  gossip.peers = setup.peers;
  gossip.operators = setup.operators;
  gossip.roster = setup.roster;
  gossip.cluster_secret = setup.cluster_secret;
  // OAuth needs one, and so do the invitations of the alert workload's people.
  if (!gossip.cluster_secret && (options.personas > 0 || options.alerts > 0))
    gossip.cluster_secret = cluster_secret_of(options.seed);
  if (!setup.operators.empty()) gossip.address = name_of(node);
  gossip.listen = name_of(node);
  if (options.faults.contains(FaultKind::kMove)) gossip.seeds = {kSeedName};
  if (options.personas > 0) enable_personas(options, config);
  config.app.of<slack::WebhookEndpoints>() = webhook_endpoints(options);
  if (options.first_day > 0) {
    config.app.of<slack::sites::Place>() = {name_of(node), site_url_of(node), name_of(node),
                                            "127.0.0.1:8080", "127.0.0.1:8081"};
  }
  if (options.tickets > 0) {
    config.app.of<slack::incident::TrackerSettings>() = tracker_of(options).settings();
    if (config.app.console_url.empty()) config.app.console_url = "https://console.test";
  }
  if (options.pages > 0)
    config.app.of<slack::oncall::PagingSettings>().providers["webhook"].url = kPagerUrl;
  // A short run would not reach the real limits.
  if (options.pages > 0 && options.seed % 4 == 0)
    config.app.of<slack::alerts::PageLimits>() = {.per_alert = 6, .per_document = 6};
  if (options.retention == 0us) return config;
  config.retention.keep = duration_cast<std::chrono::seconds>(options.retention);
  // Delayed requests can set a peer's estimate of Slack's time back by most of this short period.
  config.retention.purge_age_min = config.retention.keep / 8;
  config.retention.step = kCutoffStep;
  config.retention.check_interval = kCutoffCheckEvery;
  return config;
}

slack::fake::IssueTracker tracker_of(const Options& options) {
  constexpr std::array kKinds{"gitea", "github", "gitlab", "jira", "linear"};
  return slack::fake::IssueTracker(kKinds.at(options.seed % kKinds.size()));
}

}  // namespace simulation
