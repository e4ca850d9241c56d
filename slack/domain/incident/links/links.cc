#include "slack/domain/incident/links/links.h"

#include <algorithm>
#include <map>

#include "slack/base/ids/slack_id.h"
#include "slack/domain/incident/links/merge.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/runtime/feature/documents.h"

namespace slack::incident {
namespace {

struct Link {
  std::string scope;
  ChannelId incident;
  crdt::LwwTimestamp timestamp;
};

std::string link_key(const std::string& channel) { return documents::kChannelLink.key(channel); }
std::string grid_key(const Tenant& tenant) { return documents::kGrid.key(tenant.enterprise); }

std::set<std::string> link_scopes(const Tenant& tenant) {
  std::set<std::string> scopes{tenant.team, tenant.enterprise};
  std::erase_if(scopes, [](const std::string& scope) { return !is_slack_id(scope); });
  return scopes;
}

crdt::Document read_or_empty(FeatureContext& context, const std::string& key) {
  if (!context.is_stored(key)) return {};
  auto document = context.copy_of(key);
  return document ? *std::move(document) : crdt::Document();
}

std::vector<Link> read_links(const crdt::Document& document) {
  std::vector<Link> links;
  for (const crdt::Leaf& leaf : document.leaves()) {
    auto incident = ChannelId::from_key(leaf.path);
    if (!incident) continue;
    links.push_back(
        {leaf.path.substr(0, leaf.path.find('/')), *std::move(incident), leaf.timestamp});
  }
  return links;
}

// Returns the linked incidents, then those stored under the channel's id in any of the tenant's
// installations. If there is none, returns the default.
std::vector<ChannelId> incidents_of(FeatureContext& context, const Tenant& tenant,
                                    const std::string& channel) {
  const ChannelId own{tenant.installation(), channel};
  const crdt::Document links = read_or_empty(context, link_key(channel));
  const bool on_grid = is_slack_id(tenant.enterprise);
  if (links.empty() && !on_grid) return {own};
  std::set<std::string> installations = link_scopes(tenant);
  std::vector<ChannelId> incidents = linked_incidents(links, installations);
  if (on_grid) {
    const crdt::Document workspaces = read_or_empty(context, grid_key(tenant));
    for (const auto& [team, leaves] : workspaces.groups()) installations.insert(team);
  }
  for (const std::string& installation : installations) {
    const ChannelId candidate{installation, channel};
    if (std::ranges::find(incidents, candidate) == incidents.end() &&
        context.is_stored(candidate.incident_key())) {
      incidents.push_back(candidate);
    }
  }
  if (incidents.empty()) incidents.push_back(own);
  return incidents;
}

// New links get consecutive timestamps from `first`, which keeps the order of `incidents`.
bool write_links(FeatureContext& context, const Tenant& tenant, const std::string& channel,
                 const std::vector<ChannelId>& incidents, crdt::LwwTimestamp first) {
  return context.update(link_key(channel), {}, [&](crdt::Edit& edit) {
    for (const ChannelId& incident : incidents) {
      for (const std::string& scope : link_scopes(tenant)) {
        const std::string path = scope + '/' + incident.name();
        if (edit.document().at(path).empty())
          edit.write_with_timestamp(path, "", first, edit.origin());
      }
      ++first.micros;
    }
  });
}

bool write_address(FeatureContext& context, const ChannelId& incident, const ChannelId& address) {
  return context.update(incident.incident_key(), context.slack_time(), [&](crdt::Edit& edit) {
    if (read_incident(edit.document(), incident).channel == address) return;
    edit.write(kAddressPath, address.name());
  });
}

// Every workspace that shares a channel could post to it. Changing between them without need would
// make the board uneditable, because each has its own bot.
void update_installation(FeatureContext& context, const ChannelId& incident, const Tenant& tenant) {
  const auto document = context.document(incident.incident_key());
  const auto address = document ? read_incident(**document, incident).channel : std::nullopt;
  const std::string& own = tenant.installation();
  if (!address || address->installation == own) return;
  const bool replaced = !context.is_installed(address->installation) && context.is_installed(own);
  if (tenant.organization_wide || replaced) {
    write_address(context, incident, {own, address->channel});
  }
}

}  // namespace

std::vector<ChannelId> linked_incidents(const crdt::Document& document,
                                        std::set<std::string> scopes) {
  const std::vector<Link> links = read_links(document);
  std::set<ChannelId> found;
  for (std::size_t known = 0; known != scopes.size() + found.size();) {
    known = scopes.size() + found.size();
    for (const Link& link : links) {
      if (scopes.contains(link.scope)) found.insert(link.incident);
      if (found.contains(link.incident)) scopes.insert(link.scope);
    }
  }
  std::set<std::pair<crdt::LwwTimestamp, ChannelId>> ranked;
  for (const Link& link : links) ranked.emplace(link.timestamp, link.incident);
  std::vector<ChannelId> incidents;
  for (const auto& [timestamp, incident] : ranked) {
    if (found.erase(incident) > 0) incidents.push_back(incident);
  }
  return incidents;
}

ChannelId find_incident(FeatureContext& context, const Tenant& tenant, const std::string& channel) {
  return incidents_of(context, tenant, channel).front();
}

std::optional<ChannelId> incident_named(FeatureContext& context, std::string_view name) {
  auto id = ChannelId::from_name(name);
  if (!id) return id;
  ChannelId first = id->numbered(1);
  if (is_slack_id(first.installation) && is_slack_id(first.channel) && !first.is_placeholder()) {
    first = find_incident(context, {first.installation}, first.channel);
  }
  const bool well_formed = id->numbered(id->number()) == id || id->channel.ends_with("~1");
  return well_formed ? first.numbered(id->number()) : id;
}

void claim_channel(FeatureContext& context, const Tenant& tenant, const std::string& channel) {
  const bool on_grid = is_slack_id(tenant.enterprise);
  if (!on_grid && !context.is_stored(link_key(channel))) return;
  const std::vector<ChannelId> incidents = incidents_of(context, tenant, channel);
  if (on_grid && is_slack_id(tenant.team)) {
    context.update(grid_key(tenant), context.slack_time(), [&](crdt::Edit& edit) {
      if (edit.document().at(tenant.team).empty()) edit.write(tenant.team, "");
    });
  }
  const crdt::LwwTimestamp now{context.slack_time().time_since_epoch().count()};
  if (!write_links(context, tenant, channel, incidents, now)) return;
  merge_incidents(context, incidents);
  update_installation(context, series_of(context, incidents.front()).back(), tenant);
}

bool move_incident(FeatureContext& context, const ChannelId& incident, const Tenant& tenant,
                   const std::string& channel) {
  // The lowest timestamp sorts it before an incident that a command has since begun in the channel.
  if (!write_links(context, tenant, channel, {incident.numbered(1)}, crdt::kCreationTimestamp))
    return false;
  for (const ChannelId& id : series_of(context, incident)) {
    if (!write_address(context, id, {tenant.installation(), channel})) return false;
  }
  claim_channel(context, tenant, channel);
  return true;
}

void link_stray_incidents(FeatureContext& context, const std::string& channel) {
  const crdt::Document document = read_or_empty(context, link_key(channel));
  std::set<std::string> missing;
  for (const Link& link : read_links(document)) {
    const ChannelId stray{link.scope, channel};
    const std::string path = link.scope + '/' + stray.name();
    if (document.at(path).empty() && context.is_stored(stray.incident_key())) missing.insert(path);
  }
  if (missing.empty()) return;
  context.update(link_key(channel), context.slack_time(), [&](crdt::Edit& edit) {
    for (const std::string& path : missing) edit.write(path, "");
  });
}

void merge_linked(FeatureContext& context, const std::string& channel) {
  const crdt::Document document = read_or_empty(context, link_key(channel));
  std::set<std::vector<ChannelId>> groups;
  for (const Link& link : read_links(document)) {
    groups.insert(linked_incidents(document, {link.scope}));
  }
  for (const std::vector<ChannelId>& incidents : groups) merge_incidents(context, incidents);
}

}  // namespace slack::incident
