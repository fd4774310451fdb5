// Adapts a sim's lesson for a site other than ours.

/**
 * Removes a lesson's link to the gallery, which isn't part of the sims folder. Other files are returned unchanged.
 * @param {string} path
 * @param {Buffer} content
 */
export const withoutGalleryLink = (path, content) =>
  path.endsWith('.html')
    ? Buffer.from(
        content.toString().replace(/<a href="\.\.\/\.\.\/index(\.[\w-]+)?\.html">[^<]*<\/a>/, '<span></span>'),
      )
    : content;
