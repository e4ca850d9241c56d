// The rows that declare the settings of a peer. See "A setting" in CONTRIBUTING.md.
//
// Reading the file, reloading, the cluster's stored form and the copy for a joining peer all derive
// from them. Only the rules between settings are written by hand.
#pragma once

#include <any>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "crdt/base/result.h"
#include "slack/base/json/value_reader.h"
#include "slack/runtime/feature/settings.h"

namespace slack {

// The parts of loading a configuration that are not pure. Errors go to the file's reader.
class ConfigServices {
 public:
  using UseSecret = std::function<crdt::Result<void>(const std::string& secret)>;

  virtual ~ConfigServices() = default;

  // Reads the settings `name`_file and `name`_env. Calls `use` after the whole file has been read,
  // unless an optional secret is absent.
  virtual void secret(ValueReader& section, const std::string& name, bool required,
                      UseSecret use) = 0;
  // Reads the settings "url" and "allow_http". The URL keeps its query and its trailing slash.
  [[nodiscard]] virtual std::string url(ValueReader& section) = 0;
};

// Finds the struct that has a setting's field: one of those given, or else a feature's settings.
struct SettingOwners {
  AppSettings* app = nullptr;
  std::vector<std::any> given{};  // Pointers.

  template <class Owner>
  [[nodiscard]] Owner& of() const {
    for (const std::any& one : given) {
      if (auto* const* found = std::any_cast<Owner*>(&one)) return **found;
    }
    return app->of<Owner>();
  }
};

// Where a setting's value goes. A row without one is read by its section's code.
struct SettingField {
  using Get = std::function<nlohmann::json(const SettingOwners&)>;
  using Set = std::function<void(const SettingOwners&, const nlohmann::json&)>;

  SettingField() = default;
  SettingField(Get getter, Set setter, nlohmann::json standard)
      : get(std::move(getter)), set(std::move(setter)), fallback(std::move(standard)) {}
  // The default is the member's initializer, unless it is given. A duration counts in its own unit.
  template <class Owner, class Value>
  SettingField(Value Owner::* member, const char* standard = nullptr) {
    if constexpr (requires { typename Value::rep; }) {
      get = [member](const SettingOwners& in) { return (in.of<Owner>().*member).count(); };
      set = [member](const SettingOwners& in, const nlohmann::json& value) {
        in.of<Owner>().*member = Value(value.get<typename Value::rep>());
      };
    } else {
      get = [member](const SettingOwners& in) { return in.of<Owner>().*member; };
      set = [member](const SettingOwners& in, const nlohmann::json& value) {
        in.of<Owner>().*member = value.get<Value>();
      };
    }
    Owner fresh{};
    fallback = standard == nullptr ? get({nullptr, {&fresh}}) : nlohmann::json(standard);
  }

  Get get{};
  Set set{};
  nlohmann::json fallback{};  // An absent key means the same as this value.
};

struct SecretRule {
  // Without it, the secret must be one line.
  crdt::Result<void> (*check)(const std::string& secret) = nullptr;
  bool (*is_required)(const SettingOwners&) = nullptr;  // If that depends on other settings.
};

struct Setting {
  // A file names a secret with NAME_file or NAME_env. kRoutingKeys is a list of named secrets.
  enum class Type { kText, kUrl, kNumber, kFlag, kList, kSecret, kRoutingKeys };

  std::string name;
  Type type = Type::kText;
  SettingField field{};
  unsigned traits = 0;  // From the namespace `setting`.
  std::uint64_t min = 0;
  std::uint64_t max = 0;
  SecretRule rule{};
  std::string place{};  // In a stored form: a JSON pointer into the file, if it is elsewhere there.

  [[nodiscard]] bool has(unsigned trait) const { return (traits & trait) == trait; }
  [[nodiscard]] bool is_secret() const { return type >= Type::kSecret; }
  [[nodiscard]] std::vector<std::string> keys_in_file() const;
};

// An object of the configuration file, or the part of one that the cluster stores.
struct ConfigSection {
  using Load = std::function<void(ValueReader&, ConfigServices&, const SettingOwners&)>;

  std::string name;
  std::vector<Setting> settings{};
  // Runs after the rows have been read, and before their secrets are. See if_present().
  Load load{};
  // Reloads the section as a whole, if `load` derives one field from others. See adopt_all().
  void (*adopt)(AppSettings& running, const AppSettings& loaded) = nullptr;
  // Whether a file replaces the cluster's settings key by key. Otherwise it replaces all of them.
  bool mixes = false;
  bool is_provider = false;
  std::size_t items_max = 0;           // If set, the file has a list of such objects.
  std::vector<ConfigSection> parts{};  // The objects inside it, which `load` reads.

  // Returns nullptr for an unknown key. That of a routing key is "NAME.SERVICE".
  [[nodiscard]] const Setting* find(std::string_view key) const;
  [[nodiscard]] bool is_secret(std::string_view key) const;
};

// Refuses unknown keys, and fills in the fields. `value` may be absent.
void read_section(const ConfigSection& section, ValueReader& value, ConfigServices& services,
                  const SettingOwners& owners);

template <class Owner>
[[nodiscard]] ConfigSection::Load if_present(void (*load)(ValueReader&, ConfigServices&, Owner&)) {
  return [load](ValueReader& value, ConfigServices& services, const SettingOwners& owners) {
    if (value.present()) load(value, services, owners.of<Owner>());
  };
}

template <class Settings>
void adopt_all(AppSettings& running, const AppSettings& loaded) {
  running.of<Settings>() = loaded.of<Settings>();
}

namespace setting {

// Without a trait, a setting is only in the peer's own file, and a change needs a restart.
inline constexpr unsigned kReloads = 1;
inline constexpr unsigned kCopied = 2;                       // A joining peer gets it.
inline constexpr unsigned kShared = 4 | kReloads | kCopied;  // The cluster can store it.
// Stored on its own, so that a concurrent change of another key survives. The other keys of a
// section belong together, like a server and its login.
inline constexpr unsigned kSharedAlone = 8 | kShared;
// It names a server. Its query is never shown, and another host gets no stored secret.
inline constexpr unsigned kServer = 16;
inline constexpr unsigned kSecretPath = 32;  // The URL's path is often the credential.
inline constexpr unsigned kBaseUrl = 64;     // Its trailing slashes are removed.
inline constexpr unsigned kRequired = 128;   // A URL or a secret, if its section is present.
// A secret whose file may be missing or empty, unless it is required.
inline constexpr unsigned kMayBeMissing = 256;
inline constexpr unsigned kByHand = 512;  // The section's code reads it, although it has a field.

// White space around a text, and around each item of a list, is removed.
[[nodiscard]] Setting text(std::string name, SettingField field = {}, unsigned traits = 0);
[[nodiscard]] Setting list(std::string name, SettingField field = {}, unsigned traits = 0);
[[nodiscard]] Setting flag(std::string name, SettingField field = {}, unsigned traits = 0);
[[nodiscard]] Setting number(std::string name, SettingField field, std::uint64_t min,
                             std::uint64_t max, unsigned traits = 0);
[[nodiscard]] Setting secret(std::string name, SettingField field = {}, unsigned traits = 0,
                             SecretRule rule = {});
// The setting "url", a kServer. Its section also needs the flag "allow_http", without a field.
[[nodiscard]] Setting web_url(SettingField field, unsigned traits);

}  // namespace setting
}  // namespace slack
