// Reads and changes users and their pictures, and keeps the directory current.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "slack/workspace/feature/slack_services.h"
#include "slack/workspace/persona/model/directory.h"

namespace slack::persona {

// Methods that write return false if the change could not be stored. A change that alters nothing
// writes nothing. Callbacks must not use the store.
class PersonaStore {
 public:
  using Change = std::function<void(User&)>;

  explicit PersonaStore(FeatureContext& context) : context_(context) {}

  [[nodiscard]] const Directory& directory() const { return directory_; }
  // Returns a short id that no peer has used before.
  [[nodiscard]] std::string new_id();

  // Fails while the user's document is corrupt.
  [[nodiscard]] crdt::Result<User> user(const Account& account);
  // Like user(), and updates the directory.
  [[nodiscard]] crdt::Result<User> index(const Account& account);
  [[nodiscard]] std::optional<Picture> picture(std::string_view hash);

  bool update(const Account& account, const Change& change);
  // Stores a picture for the user, together with the change that refers to its hash.
  bool add_picture(const Account& account, const Picture& picture,
                   const std::function<void(User&, const std::string& hash)>& change);
  // Gives up one of the user's claims. Also fails while the picture's side of it has not arrived.
  bool release(const Account& account, const std::string& claim, const std::string& hash);

 private:
  [[nodiscard]] crdt::Result<crdt::Edit> edit(const std::string& key);
  // Commits `change` in one step with `others`.
  bool commit(const Account& account, const Change& change, crdt::Change others);

  FeatureContext& context_;
  Directory directory_;
};

}  // namespace slack::persona
