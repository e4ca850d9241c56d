// Finds a person's entry in `people`, and the id that stands for an entry.
//
// An entry is named by a handle or by a Slack id. The id of a handle's entry is that of its Slack
// account if it has one, and otherwise PersonId::of_handle(). Schedules and policies store handles,
// so they follow when a person gets an account.
//
// The documents "account/<id>" are derived from the entries (see account_links.h). That of a Slack
// id has its handle. That of a local id has the Slack account with the same e-mail address.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "slack/base/text/known_names.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/hooks/hooks.h"
#include "slack/runtime/work/steps.h"

namespace slack {
class TermIndex;
struct SettingsCopy;
}  // namespace slack

namespace slack::users {

inline constexpr std::string_view kPeopleKeys = "incident/people/";  // A family of shared keys.
inline const std::string kPeopleEntries = documents::kShared.key(kPeopleKeys);
inline constexpr std::string_view kAccountLinkPath = "is";

// What an entry says besides its contacts.
struct Profile {
  bool is_listed = false;
  std::string name{};
  std::string email{};
  std::string zone{};
  std::string slack{};
  bool is_operator = false;
};

[[nodiscard]] PeerView view_of(FeatureContext& context);

// Reads shared keys and other documents, and remembers whether one was corrupt.
class SharedReader {
 public:
  explicit SharedReader(PeerView peer) : peer_(std::move(peer)) {}
  // Reads the values that an apply would leave. REQUIRES preview.peer.
  explicit SharedReader(const ApplyPreview& preview) : peer_(*preview.peer), preview_(&preview) {}

  [[nodiscard]] const PeerView& peer() const { return peer_; }
  [[nodiscard]] const ApplyPreview* preview() const { return preview_; }
  [[nodiscard]] bool is_preview() const { return preview_ != nullptr; }
  [[nodiscard]] bool incomplete() const { return incomplete_; }

  // The crdt::hash64() of the key of each document that has been asked for, and the word_hash() of
  // each word that has been looked for, with repeats.
  [[nodiscard]] const std::vector<std::uint64_t>& keys_read() const { return keys_read_; }
  // For a document that is read through peer().
  void note_read(std::string_view key);

  [[nodiscard]] crdt::Document document(const std::string& key);
  // Returns JSON text, which is "null" if the key is not set. A single key has an empty `name`.
  [[nodiscard]] std::string value(std::string_view family, const std::string& name);
  [[nodiscard]] nlohmann::json json(std::string_view family, const std::string& name);
  [[nodiscard]] bool has(std::string_view family, const std::string& name);
  // Returns null if the value is neither a preview's nor in the peer's SettingsCopy.
  [[nodiscard]] const StoredSetting* stored(std::string_view family, const std::string& name);
  // Returns the names within a family of keys, in order.
  [[nodiscard]] std::vector<std::string> names(std::string_view family);
  // Returns those of names() that may have one of the words. See words_in(). The caller must check
  // each. A preview's values must not change between two calls.
  [[nodiscard]] std::vector<std::string> naming(std::string_view family,
                                                const std::set<std::string>& words);
  // Returns the result of `read` for the family. Outside a preview, it is kept for all readers and
  // valid until a setting or a person changes.
  [[nodiscard]] const KnownNames& kept_names(std::string_view family,
                                             const std::function<KnownNames()>& read);
  // Both are limited by ApplyPreview::concerned.
  [[nodiscard]] bool is_concerned(std::string_view family, const std::string& name) const;
  [[nodiscard]] std::vector<std::string> concerned_names(std::string_view family);
  // These add a step for each of names(), or of concerned_names(). `family` must be static.
  using VisitName = std::function<void(const std::string&)>;
  void visit_names(work::Steps& steps, std::string_view family, const VisitName& visit);
  void visit_concerned(work::Steps& steps, std::string_view family, const VisitName& visit);

 private:
  // Returns null if the peer has none.
  [[nodiscard]] const SettingsCopy* copy() const;

  PeerView peer_;
  const ApplyPreview* preview_ = nullptr;
  bool incomplete_ = false;
  std::vector<std::uint64_t> keys_read_;
  std::string key_;  // A buffer.
  // Both are of the values that a preview changes.
  std::map<std::string, std::shared_ptr<const StoredSetting>> planned_;
  std::shared_ptr<TermIndex> previewed_words_;
  std::map<std::string, KnownNames> own_names_;  // By family.
};

// Changes with each setting, each entry in the directory of Slack users, and each account's link.
[[nodiscard]] std::uint64_t generation_of_people(DocumentReader& store);

[[nodiscard]] std::string config_key_of(std::string_view family, std::string_view name);

// Reads each entry once.
class PeopleList {
 public:
  explicit PeopleList(SharedReader reader) : reader_(std::move(reader)) {}
  explicit PeopleList(FeatureContext& context) : reader_(view_of(context)) {}

  [[nodiscard]] SharedReader& reader() { return reader_; }
  [[nodiscard]] const SharedReader& reader() const { return reader_; }

  // Takes the name of an entry or any id, and returns the id that stands for it now.
  [[nodiscard]] std::string id_of(const std::string& name);
  // Returns the name that the person's entry has, or would have.
  [[nodiscard]] std::string entry_of(const std::string& id);
  [[nodiscard]] const Profile& profile(const std::string& id) { return entry(entry_of(id)); }
  // Also returns the id that the person had before they had a Slack account.
  [[nodiscard]] std::set<std::string> ids_of(const std::string& name);
  // Returns the words by which an entry can name the person, for SharedReader::naming(). After a
  // merge, several handles can stand for one Slack account.
  [[nodiscard]] std::set<std::string> words_for(const std::string& user);
  // Returns the id from before the Slack account, or else `id` itself.
  [[nodiscard]] std::string former_id_of(const std::string& id);
  // Returns the entry's name or handle, or else the name in Slack. Empty if none is known.
  [[nodiscard]] std::string name_of(const std::string& id);

  [[nodiscard]] std::vector<std::string> operator_ids();

  // Returns the id for a handle, an e-mail address, an id or a name. Any Slack id is accepted. An
  // error names the nearest handle, or the people who fit.
  [[nodiscard]] crdt::Result<std::string> find(std::string_view typed,
                                               NameMatch match = NameMatch::kWhole);
  // Takes only a name. Returns "" if nobody in `people` has it, and fails if several do.
  [[nodiscard]] crdt::Result<std::string> find_by_name(std::string_view typed, NameMatch match);
  // The entries of `people`.
  [[nodiscard]] const KnownNames& known_names();
  // Like find(), but it takes no name, and only those in `people`. Returns "" for anyone else.
  [[nodiscard]] std::string find_listed(std::string_view typed);
  // Returns the id of an entry with this name_of(), or "".
  [[nodiscard]] std::string id_named(const std::string& name);
  // Returns the entry that may have been meant, or "". Members may not see addresses.
  [[nodiscard]] std::string nearest(std::string_view typed);
  // Returns the names of the entries that have the address, as `email` or else as a contact.
  [[nodiscard]] std::vector<std::string> entries_with(std::string_view address);

  // Returns what the document of `id` in documents::kAccount holds, or "".
  [[nodiscard]] std::string link_of(const std::string& id);

 private:
  const Profile& entry(const std::string& name);
  [[nodiscard]] crdt::Error unknown(std::string_view typed);
  // Returns "" if the text is no known handle, address or id.
  [[nodiscard]] crdt::Result<std::string> find_by_key(std::string_view typed);

  SharedReader reader_;
  std::map<std::string, std::shared_ptr<const Profile>> entries_;
  std::map<std::string, std::string> handles_;  // By the Slack ids that id_of() has returned.
  std::set<std::string> unlinked_;              // Local ids for which id_of() has found no account.
  std::map<std::string, std::string> ids_by_name_;
};

// A name is completed only for a person. In a script, it could later come to mean someone else.
[[nodiscard]] NameMatch name_match_for(std::string_view actor);

// Two functions for SharedKey::resolve, which refuse an unknown person. The first is for on-call
// values, and writes handles. The second is for all others, and writes ids.
[[nodiscard]] crdt::Result<void> resolve_to_handles(const ApplyPreview& preview,
                                                    const std::string& path, nlohmann::json& value);
[[nodiscard]] crdt::Result<void> resolve_to_ids(const ApplyPreview& preview,
                                                const std::string& path, nlohmann::json& value);

}  // namespace slack::users
