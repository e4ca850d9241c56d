#include "slack/features/alerts/show/duplicates.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/links/merge.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/features/alerts/show/demands.h"
#include "slack/features/alerts/show/episodes.h"
#include "slack/features/alerts/show/timeline_writer.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {
namespace {

// The smaller name remains, so peers that merge in different orders make no cycle.
bool merge_one_pair(FeatureContext& context, const Group& group) {
  for (const Episode& target : group.episodes) {
    for (const Episode& source : group.episodes) {
      if (target.incident >= source.incident || !are_duplicates(target, source)) continue;
      merge_incidents(context, {target.incident, source.incident});
      context.count("alert_incidents_merged");
      return true;
    }
  }
  return false;
}

std::vector<Ending> recorded_endings(const Group& group) {
  std::vector<Ending> endings;
  for (const Episode& episode : group.episodes) {
    for (const auto& [id, firing] : episode.firings) {
      if (firing.end) endings.push_back({id, *firing.end});
    }
  }
  return endings;
}

// Among links of the lowest rank, the smaller name is used.
void link_channel_to(FeatureContext& context, const std::string& channel, const ChannelId& source,
                     const ChannelId& target) {
  context.update(documents::kChannelLink.key(channel), {}, [&](crdt::Edit& edit) {
    for (const crdt::Leaf& link : edit.document().leaves()) {
      const std::string path = link.path.substr(0, link.path.find('/') + 1) + target.name();
      if (ChannelId::from_key(link.path) != source || !edit.document().at(path).empty()) continue;
      edit.write_with_timestamp(path, "", crdt::kCreationTimestamp, edit.origin());
    }
  });
}

void forget_sources(FeatureContext& context, const crdt::Document& document,
                    crdt::WallTime before) {
  for (const ChannelId& source : sources_of(document)) {
    if (context.cutoff().of(source.incident_key()) >= before) continue;
    context.update(std::string(crdt::kCutoffKey), context.now().wall, [&](crdt::Edit& edit) {
      crdt::advance_document_cutoff(edit, source.incident_key(), before);
    });
  }
}

}  // namespace

bool reconcile_group(FeatureContext& context, const Settings& settings, const std::string& key) {
  auto group = load_group(context, key);
  for (std::size_t left = group ? group->episodes.size() : 0;
       left > 1 && group && merge_one_pair(context, *group); --left) {
    group = load_group(context, key);
  }
  if (!group || group->episodes.empty()) return group.has_value();
  TimelineWriter writer({context, settings, group->episodes.back().record.actor}, *group);
  for (const Ending& ending : recorded_endings(*group)) writer.end(ending);
  for (const Episode& episode : writer.group().episodes) {
    if (crdt::injected(crdt::Bug::kSeverityNotRaised)) continue;
    writer.escalate(episode, {highest_severity(settings, episode)});
  }
  if (writer.finish()) return true;
  context.warn("could not store the repair of a group of alerts");
  return false;
}

void follow_merges(FeatureContext& context, const ChannelId& id) {
  const auto document = context.copy_of(id.incident_key());
  if (!document) return;
  const auto& forgotten = context.cutoff().documents();
  if (const auto cutoff = forgotten.find(id.incident_key()); cutoff != forgotten.end()) {
    forget_sources(context, *document, cutoff->second);
  }
  const Incident incident = read_incident(*document, id);
  if (!incident.merged_into) return;
  const auto remaining = load_episode(context, id);
  if (!remaining || !*remaining || !(*remaining)->declared) return;
  const ChannelId& target = (*remaining)->incident;
  absorb(context, id, target);
  if (incident.channel && target < id) {
    link_channel_to(context, incident.channel->channel, id, target);
  }
}

}  // namespace slack::alerts
