#include "node/backup/stored_settings.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "crdt/repository/keyspace.h"
#include "crdt/repository/repository.h"
#include "node/admin/rehearsal.h"
#include "node/admin/settings/store.h"
#include "node/backup/file.h"
#include "node/backup/members.h"
#include "node/disk/store_marker.h"
#include "node/engine/memory_store.h"
#include "node/os/time_zone.h"
#include "node/state/stored_documents.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/sites/published.h"
#include "slack/runtime/derived/settings_copy.h"
#include "slack/runtime/feature/documents.h"

namespace node {
namespace {

namespace kinds = slack::documents;

// Some kinds of a backup's documents, in memory.
struct BackupExcerpt {
  // Returns the settings, which every excerpt has.
  crdt::Result<StoredSettings> read(const NamedFile& file,
                                    std::initializer_list<slack::DocumentKind> others) {
    std::vector<crdt::Bytes> prefixes{crdt::keyspace::documents().append(kinds::kShared.prefix)};
    for (const slack::DocumentKind& kind : others)
      prefixes.push_back(crdt::keyspace::documents().append(kind.prefix));
    crdt::Transaction& txn = store.begin();
    const auto summary = read_backup(file, [&](crdt::BytesView key, crdt::BytesView value) {
      if (std::ranges::any_of(prefixes, [&](const auto& one) { return key.starts_with(one); }))
        txn.put(key, value);
      return crdt::Result<void>();
    });
    if (!summary) return summary.error();
    header = summary->header;
    if (const auto known = check_store_format(file.name, header.store_format); !known)
      return known.error();
    repository.use(txn);
    if (const auto opened = repository.open(); !opened) return opened.error();
    const auto settings = slack::stored_settings(documents);
    if (!settings) return crdt::Error(file.name + ": " + settings.error().message);
    return **settings;
  }

  MemoryStore store;
  crdt::Repository repository;
  StoredDocuments documents{repository};
  BackupHeader header;
};

// A cluster without a roster is known only by what its peers have published.
crdt::Result<std::vector<std::string>> members_in_backup(const NamedFile& file,
                                                         BackupExcerpt& excerpt) {
  const auto roster = read_backup_members(file);
  if (!roster) return roster.error();
  std::vector<std::string> names{roster->peer};
  for (const auto& [key, member] : roster->entries) names.push_back(member.name);
  if (const auto published = slack::sites::published_peers(excerpt.documents);
      published && roster->entries.empty())
    names.append_range(std::views::keys(*published));
  std::erase_if(names, [&](const std::string& name) { return roster->is_removed(name); });
  return names;
}

// Their settings are encrypted, but their names are not.
std::set<std::string> shared_providers_in(BackupExcerpt& excerpt) {
  std::set<std::string> names;
  const auto document = excerpt.repository.copy_of(kinds::kProviders.key());
  if (!document) return names;
  for (const ConfigSection& section : stored_sections(*document)) {
    if (is_stored_section_set(*document, section)) names.insert(section.name);
  }
  return names;
}

}  // namespace

crdt::Result<SettingsInBackup> read_settings_in_backup(const NamedFile& file) {
  BackupExcerpt excerpt;
  auto settings = excerpt.read(file, {});
  if (!settings) return settings.error();
  return SettingsInBackup{excerpt.header.made_at, *std::move(settings)};
}

crdt::Result<std::string> rehearsal_copy_of_backup(const NamedFile& file, nlohmann::json on_top,
                                                   bool prune, crdt::WallTime now) {
  BackupExcerpt excerpt;
  auto settings = excerpt.read(
      file, {kinds::kResponder, kinds::kSchedule, kinds::kPerson, kinds::kAccount,
             kinds::kProviders, kinds::kSecretMarks, kinds::kSites, kinds::kMemberLists});
  auto members = settings ? members_in_backup(file, excerpt) : settings.error();
  if (!members) return members.error();
  crdt::Repository& store = excerpt.repository;
  slack::AppSettings app;
  app.has_slack = !store.document_keys(kinds::kPerson.prefix, {}, 1).empty() ||
                  !store.document_keys(kinds::kMemberLists.prefix, {}, 1).empty();
  std::set<std::string> shared = shared_providers_in(excerpt);
  if (app.has_slack) shared.emplace(slack::oncall::kDirectMessages);
  // The first name is that of the peer whose settings are `app`, and here no peer has them.
  members->insert(members->begin(), "");
  slack::PeerView view{
      .now = slack::parse_rfc3339(excerpt.header.made_at).value_or(now),
      .settings = app,
      .utc_offset = utc_offset_of,
      .document = [&](const std::string& key) { return store.copy_of(key); },
      .document_keys =
          [&](std::string_view prefix) { return store.document_keys(prefix, {}, SIZE_MAX); },
      .peer_names = [&] { return *members; },
      .documents = &excerpt.documents};
  auto peers = copied_peers(view, shared);
  peers.erase(peers.begin());
  view.now = now;
  RehearsalCopier copier(view, *std::move(settings), std::move(on_top), prune);
  copier.copy.peers = std::move(peers);
  copier.steps.run_all();
  if (shared.contains("twilio") || shared.contains(std::string(slack::oncall::kPagerDuty))) {
    copier.copy.notes.emplace_back(
        "A backup hides the providers' settings. It is assumed that Twilio can both text and call, "
        "and that each PagerDuty service has its key.");
  }
  return copier.text();
}

}  // namespace node
