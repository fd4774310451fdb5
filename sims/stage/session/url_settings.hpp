#pragma once
// Reads a URL's settings, for the layers of page_settings.hpp. A URL's own settings are the author's, on top of
// the book's. A link that borrows a page has the author's in its parameter `defaults` instead:
//
//   balance=1000&timeout=3                                  a page
//   do=partition@0&at=14&defaults=balance%3D1000%26timeout%3D3   a link that plays in that page

#include <string>
#include <string_view>
#include <vector>

#include "stage/link/query.hpp"
#include "stage/session/active_run.hpp"

namespace microsims {

struct UrlWarning {
  enum class Kind {
    general,           ///< `reason` is a sentence that stands by itself
    rejected,          ///< `reason` says why the parameter was ignored
    ambiguous_number,  ///< see as_decimal()
    bad_progress
  };
  Kind kind = Kind::general;
  std::string parameter{};
  std::string reason{};

  /// For programs that show no page. A page words each kind itself, in the reader's language.
  std::string words() const;
};

struct UrlSettings {
  PageSettings page;
  /// What the URL's run starts from: a link's settings, or else the author's.
  InitialSettings first_run;
  /// One for each of the URL's own settings that is invalid.
  std::vector<UrlWarning> warnings;
};

/// The ids of the controls that a URL can set, in the order in which it sets them.
std::vector<std::string> setting_ids(const ActiveRun& run);

/// The URL's seed, which is 1 unless it has a valid one.
std::uint32_t seed_in(const Query& url);

/// `url` has been migrated. `book` is a query with the defaults of the author's whole book.
UrlSettings read_url_settings(const ActiveRun& run, const Query& url, std::string_view book);

}  // namespace microsims
